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
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.distributedlock.interceptor.validation.MethodCode.Call;
import dev.distributedlock.interceptor.validation.MethodCode.Kind;
import dev.distributedlock.interceptor.validation.MethodCode.Value;
import org.jspecify.annotations.Nullable;

import org.springframework.asm.AnnotationVisitor;
import org.springframework.asm.Handle;
import org.springframework.asm.Label;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;

/**
 * Records the calls of one method, in a single pass over its instructions. Ignores jumps
 * backward, so it describes the first iteration of a loop.
 */
final class CallRecorder extends MethodVisitor {

	/**
	 * Where Java and Kotlin keep the object that an inner class or a reference is bound
	 * to.
	 */
	private static final Set<String> OUTER_FIELDS = Set.of("this$0", "$this", "receiver");

	/** The return types whose work runs when somebody subscribes. */
	private static final Pattern LAZY = Pattern
		.compile("[^)]*+\\)L(reactor/core/publisher|io/reactivex|kotlinx/coroutines/flow)/.*");

	private final MethodCode method;

	private final Map<Label, Operands> jumps = new HashMap<>();

	/**
	 * The values that a suspending function keeps in its continuation while it is
	 * suspended.
	 */
	private final Map<String, Value> spilled = new HashMap<>();

	private final Set<Integer> functions = new HashSet<>();

	private Operands operands = new Operands();

	private boolean fallsThrough = true;

	CallRecorder(MethodCode method) {
		super(SpringAsmInfo.ASM_VERSION);
		this.method = method;
		List<Integer> sizes = sizes(method.descriptor(), !method.is(Opcodes.ACC_STATIC));
		int variable = 0;
		for (int i = 0; i < sizes.size(); i++) {
			this.operands.push(new Value(i, null, Set.of(i)), 1);
			this.operands.store(variable, 1);
			variable += sizes.get(i);
		}
	}

	private static List<Integer> sizes(String descriptor, boolean receiver) {
		return Stream
			.concat(receiver ? Stream.of(1) : Stream.empty(),
					Arrays.stream(Type.getArgumentTypes(descriptor)).map(Type::getSize))
			.toList();
	}

	private List<Value> popArguments(String descriptor, boolean receiver) {
		List<Integer> sizes = sizes(descriptor, receiver);
		List<Value> arguments = new ArrayList<>();
		for (int i = sizes.size() - 1; i >= 0; i--) {
			arguments.add(0, this.operands.pop(sizes.get(i)));
		}
		return arguments;
	}

	@Override
	public @Nullable AnnotationVisitor visitAnnotation(String descriptor, boolean visible) {
		this.method.annotations().add(descriptor);
		return null;
	}

	@Override
	public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean ofInterface) {
		List<Value> arguments = popArguments(descriptor, opcode != Opcodes.INVOKESTATIC);
		Kind kind = (opcode == Opcodes.INVOKESTATIC || opcode == Opcodes.INVOKESPECIAL) ? Kind.DIRECT : Kind.VIRTUAL;
		if (name.equals("<init>") && arguments.get(0).parameter() != 0 && isNested(owner)) {
			// Replaces the duplicated reference to the new object.
			this.operands.pop(1);
			this.functions.add(nextSource());
			defer(kind, owner, name, descriptor, arguments);
		}
		else if (LAZY.matcher(descriptor).matches()) {
			defer(kind, owner, name, descriptor, arguments);
		}
		else {
			this.method.calls().add(new Call(kind, owner, name, descriptor, arguments, null));
			this.operands.push(Value.UNKNOWN, Type.getReturnType(descriptor).getSize());
		}
	}

	private boolean isNested(String type) {
		return type.startsWith(this.method.owner().split("\\$", -1)[0] + "$");
	}

	@Override
	public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... constants) {
		List<Value> captured = popArguments(descriptor, /* receiver= */ false);
		if (bootstrap.getOwner().equals("java/lang/invoke/LambdaMetafactory") && constants[1] instanceof Handle body
				&& body.getTag() != Opcodes.H_NEWINVOKESPECIAL) {
			boolean direct = body.getTag() == Opcodes.H_INVOKESTATIC || body.getTag() == Opcodes.H_INVOKESPECIAL;
			this.functions.add(nextSource());
			defer(direct ? Kind.DIRECT : Kind.VIRTUAL, body.getOwner(), body.getName(), body.getDesc(), captured);
		}
		else {
			this.operands.push(Value.UNKNOWN, Type.getReturnType(descriptor).getSize());
		}
	}

	private int nextSource() {
		return Value.FIRST_DEFERRED + this.method.calls().size();
	}

	private void defer(Kind kind, String owner, String name, String descriptor, List<Value> arguments) {
		int source = nextSource();
		this.method.calls().add(new Call(kind, owner, name, descriptor, arguments, source));
		this.operands.push(Value.deferred(source, arguments), 1);
	}

	@Override
	public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
		int slots = Type.getType(descriptor).getSize();
		if (opcode == Opcodes.GETFIELD || opcode == Opcodes.GETSTATIC) {
			boolean outer = opcode == Opcodes.GETFIELD && this.operands.pop(1).parameter() == 0
					&& OUTER_FIELDS.contains(name);
			this.operands.push(
					outer ? new Value(Value.OUTER, null, Set.of()) : this.spilled.getOrDefault(name, Value.UNKNOWN),
					slots);
			return;
		}
		Value value = this.operands.pop(slots);
		this.operands.pop((opcode == Opcodes.PUTFIELD) ? 1 : 0);
		if (name.startsWith("L$")) {
			this.spilled.put(name, value);
		}
		else {
			this.method.calls().add(new Call(Kind.STORE, "", "", "", List.of(value), null));
		}
	}

	@Override
	public void visitInsn(int opcode) {
		if (opcode == Opcodes.ARETURN && !LAZY.matcher(this.method.descriptor()).matches()) {
			Value result = this.operands.pop(1);
			if (!Collections.disjoint(result.sources(), this.functions)) {
				this.method.calls().add(new Call(Kind.RETURN, "", "", "", List.of(result), null));
			}
		}
		if ((opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN) || opcode == Opcodes.ATHROW) {
			this.fallsThrough = false;
		}
		else {
			this.operands.execute(opcode);
		}
	}

	@Override
	public void visitVarInsn(int opcode, int variable) {
		switch (opcode) {
			case Opcodes.ILOAD, Opcodes.FLOAD, Opcodes.ALOAD -> this.operands.load(variable, 1);
			case Opcodes.LLOAD, Opcodes.DLOAD -> this.operands.load(variable, 2);
			case Opcodes.LSTORE, Opcodes.DSTORE -> this.operands.store(variable, 2);
			default -> this.operands.store(variable, 1);
		}
	}

	@Override
	public void visitLdcInsn(Object constant) {
		this.operands.push(new Value(Value.NONE, constant, Set.of()),
				(constant instanceof Long || constant instanceof Double) ? 2 : 1);
	}

	@Override
	public void visitIntInsn(int opcode, int operand) {
		this.operands.push(Value.UNKNOWN, (opcode == Opcodes.NEWARRAY) ? 0 : 1);
	}

	@Override
	public void visitTypeInsn(int opcode, String type) {
		if (opcode != Opcodes.CHECKCAST) {
			this.operands.pop((opcode == Opcodes.NEW) ? 0 : 1);
			this.operands.push(Value.UNKNOWN, 1);
		}
	}

	@Override
	public void visitMultiANewArrayInsn(String descriptor, int dimensions) {
		this.operands.pop(dimensions);
		this.operands.push(Value.UNKNOWN, 1);
	}

	@Override
	public void visitJumpInsn(int opcode, Label target) {
		boolean comparesTwo = opcode >= Opcodes.IF_ICMPEQ && opcode <= Opcodes.IF_ACMPNE;
		this.operands.pop((opcode == Opcodes.GOTO) ? 0 : comparesTwo ? 2 : 1);
		jumpTo(target);
		this.fallsThrough = opcode != Opcodes.GOTO;
	}

	@Override
	public void visitTableSwitchInsn(int min, int max, Label otherwise, Label... cases) {
		visitLookupSwitchInsn(otherwise, new int[0], cases);
	}

	@Override
	public void visitLookupSwitchInsn(Label otherwise, int[] keys, Label[] cases) {
		this.operands.pop(1);
		jumpTo(otherwise);
		Arrays.stream(cases).forEach(this::jumpTo);
		this.fallsThrough = false;
	}

	private void jumpTo(Label target) {
		this.jumps.merge(target, this.operands.copy(), Operands::join);
	}

	@Override
	public void visitLabel(Label label) {
		Operands jumped = this.jumps.remove(label);
		if (!this.fallsThrough) {
			this.method.branchEnds().set(this.method.calls().size());
		}
		if (jumped != null) {
			this.operands = this.fallsThrough ? jumped.join(this.operands) : jumped;
		}
		else if (!this.fallsThrough) {
			// An exception handler.
			this.operands.clearStack();
		}
		this.fallsThrough = true;
	}

}
