package dev.distributedlock.architecture.planted.interceptor.call;

/**
 * Planted: a type that a key must not depend on.
 */
public final class NosyCall {

}
