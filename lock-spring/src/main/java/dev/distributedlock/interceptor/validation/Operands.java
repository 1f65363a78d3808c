/*
 * Copyright 2026-present the original author or authors.
 *
 * Licensed under the Apache License, Version 2.0 (the "License");
 * you may not use this file except in compliance with the License.
 * You may obtain a copy of the License at
 *
 *      https://www.apache.org/licenses/LICENSE-2.0
 *
 * Unless required by applicable law or agreed to in writing, software
 * distributed under the License is distributed on an "AS IS" BASIS,
 * WITHOUT WARRANTIES OR CONDITIONS OF ANY KIND, either express or implied.
 * See the License for the specific language governing permissions and
 * limitations under the License.
 */
package dev.distributedlock.interceptor.validation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import dev.distributedlock.interceptor.validation.MethodCode.Value;

import org.springframework.asm.Opcodes;

/**
 * The operand stack and the local variables of a method at one instruction. As in the
 * JVM, a {@code long} or a {@code double} takes two slots. Whatever has not been seen is
 * unknown.
 */
final class Operands {

	private final List<Value> stack = new ArrayList<>();

	private final Map<Integer, Value> locals = new HashMap<>();

	void push(Value value, int slots) {
		this.stack.addAll(Collections.nCopies(slots, value));
	}

	Value pop(int slots) {
		Value value = Value.UNKNOWN;
		for (int i = 0; i < slots && !this.stack.isEmpty(); i++) {
			value = this.stack.remove(this.stack.size() - 1);
		}
		return value;
	}

	void load(int variable, int slots) {
		push(this.locals.getOrDefault(variable, Value.UNKNOWN), slots);
	}

	void store(int variable, int slots) {
		this.locals.put(variable, pop(slots));
	}

	void clearStack() {
		this.stack.clear();
	}

	Operands copy() {
		Operands copy = new Operands();
		copy.stack.addAll(this.stack);
		copy.locals.putAll(this.locals);
		return copy;
	}

	/** Keeps only what another path to the same instruction confirms. */
	Operands join(Operands other) {
		if (this.stack.size() != other.stack.size()) {
			clearStack();
		}
		for (int i = 0; i < this.stack.size(); i++) {
			this.stack.set(i, this.stack.get(i).or(other.stack.get(i)));
		}
		this.locals.replaceAll((variable, value) -> value.or(other.locals.getOrDefault(variable, Value.UNKNOWN)));
		return this;
	}

	/** Applies an instruction without operands, other than a return. */
	void execute(int opcode) {
		if (opcode >= Opcodes.DUP && opcode <= Opcodes.DUP2_X2) {
			// DUP, DUP_X1 and DUP_X2, followed by the same for two slots.
			duplicate(1 + (opcode - Opcodes.DUP) / 3, (opcode - Opcodes.DUP) % 3);
		}
		else if (opcode == Opcodes.SWAP) {
			duplicate(1, 1);
			pop(1);
		}
		else if (opcode >= Opcodes.ACONST_NULL && opcode <= Opcodes.DCONST_1) {
			boolean nothing = opcode <= Opcodes.ICONST_0 || opcode == Opcodes.LCONST_0;
			push(nothing ? Value.NOTHING : Value.UNKNOWN, growth(opcode));
		}
		else {
			int growth = growth(opcode);
			pop(-growth);
			push(Value.UNKNOWN, Math.max(growth, 0));
			if (opcode >= Opcodes.IADD && opcode <= Opcodes.DCMPG && !this.stack.isEmpty()) {
				// The result has replaced an operand, which may have been a literal.
				this.stack.replaceAll((value) -> value.equals(Value.NOTHING) ? Value.UNKNOWN : value);
			}
		}
	}

	private void duplicate(int slots, int below) {
		int size = this.stack.size();
		if (size < slots + below) {
			clearStack();
			return;
		}
		this.stack.addAll(size - slots - below, List.copyOf(this.stack.subList(size - slots, size)));
	}

	/** Returns by how many slots an instruction changes the size of the stack. */
	private static int growth(int opcode) {
		return switch (opcode) {
			case Opcodes.LCONST_0, Opcodes.LCONST_1, Opcodes.DCONST_0, Opcodes.DCONST_1 -> 2;
			case Opcodes.I2L, Opcodes.I2D, Opcodes.F2L, Opcodes.F2D -> 1;
			case Opcodes.NOP, Opcodes.LALOAD, Opcodes.DALOAD, Opcodes.INEG, Opcodes.LNEG, Opcodes.FNEG, Opcodes.DNEG,
					Opcodes.I2F, Opcodes.L2D, Opcodes.F2I, Opcodes.D2L, Opcodes.I2B, Opcodes.I2C, Opcodes.I2S,
					Opcodes.ARRAYLENGTH ->
				0;
			case Opcodes.POP2, Opcodes.LADD, Opcodes.DADD, Opcodes.LSUB, Opcodes.DSUB, Opcodes.LMUL, Opcodes.DMUL,
					Opcodes.LDIV, Opcodes.DDIV, Opcodes.LREM, Opcodes.DREM, Opcodes.LAND, Opcodes.LOR, Opcodes.LXOR ->
				-2;
			case Opcodes.IASTORE, Opcodes.FASTORE, Opcodes.AASTORE, Opcodes.BASTORE, Opcodes.CASTORE, Opcodes.SASTORE,
					Opcodes.LCMP, Opcodes.DCMPL, Opcodes.DCMPG ->
				-3;
			case Opcodes.LASTORE, Opcodes.DASTORE -> -4;
			default -> (opcode <= Opcodes.FCONST_2) ? 1 : -1;
		};
	}

}
