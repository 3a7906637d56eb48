package io.stowage.sim.mutation;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Label;
import java.lang.classfile.TypeKind;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;

/** A bytecode mutation of the value on top of the JVM's operand stack, such as a call's argument or result. */
sealed interface Change {
    ClassDesc LIST = ConstantDescs.CD_List;

    /** A bytecode mutation that replaces a call's argument or result with a constant; a boolean is 0 or 1. */
    record Constant(long value) implements Change {}

    /** A bytecode mutation that adds {@code amount}, which may be negative, to a call's argument or result. */
    record Plus(long amount) implements Change {}

    /** A bytecode mutation that multiplies a call's argument or result by {@code factor}. */
    record Times(long factor) implements Change {}

    /** A bytecode mutation that replaces a call's argument or result with {@code value} if it equals {@code of}. */
    record Replace(int of, int value) implements Change {}

    /**
     * A bytecode mutation that replaces a call's argument or result with {@code System.nanoTime()}, which the
     * deterministic engine must never read.
     */
    record Clock() implements Change {}

    /** A bytecode mutation that drops the last element of a list that a call takes or returns. */
    record WithoutLast() implements Change {}

    /** Writes the code that changes the value on top of the stack. */
    default void write(final CodeBuilder code, final TypeKind kind) {
        final boolean wide = kind == TypeKind.LONG;
        switch (this) {
            case Constant(long value) -> {
                pop(code, kind);
                push(code, kind, value);
            }
            case Plus(long amount) -> {
                push(code, kind, amount);
                if (wide) {
                    code.ladd();
                } else {
                    code.iadd();
                }
            }
            case Times(long factor) -> {
                push(code, kind, factor);
                if (wide) {
                    code.lmul();
                } else {
                    code.imul();
                }
            }
            case Replace(int of, int value) -> {
                final Label other = code.newLabel();
                code.dup().loadConstant(of).if_icmpne(other);
                code.pop().loadConstant(value).labelBinding(other);
            }
            case WithoutLast() -> withoutLast(code);
            case Clock() -> {
                pop(code, kind);
                code.invokestatic(
                        ClassDesc.of("java.lang.System"), "nanoTime", MethodTypeDesc.of(ConstantDescs.CD_long));
                if (!wide) {
                    code.l2i();
                }
            }
        }
    }

    private static void withoutLast(final CodeBuilder code) {
        final int last = code.allocateLocal(TypeKind.INT);
        code.dup()
                .invokeinterface(LIST, "size", MethodTypeDesc.of(ConstantDescs.CD_int))
                .iconst_1()
                .isub()
                .istore(last)
                .iconst_0()
                .iload(last)
                .invokeinterface(LIST, "subList", MethodTypeDesc.of(LIST, ConstantDescs.CD_int, ConstantDescs.CD_int));
    }

    /** Emits code that pops a value of the given kind. */
    static void pop(final CodeBuilder code, final TypeKind kind) {
        switch (kind.slotSize()) {
            case 0 -> {}
            case 1 -> code.pop();
            default -> code.pop2();
        }
    }

    /**
     * Emits code that pushes {@code value} as an int or long, {@code null} for a reference, or nothing for void. Throws
     * for floating-point kinds.
     */
    static void push(final CodeBuilder code, final TypeKind kind, final long value) {
        switch (kind) {
            case LONG -> code.loadConstant(value);
            case INT, BOOLEAN, BYTE, CHAR, SHORT -> code.loadConstant((int) value);
            case REFERENCE -> code.aconst_null();
            case VOID -> {}
            case FLOAT, DOUBLE -> throw new IllegalArgumentException("the engine has no " + kind + " to change");
        }
    }
}
