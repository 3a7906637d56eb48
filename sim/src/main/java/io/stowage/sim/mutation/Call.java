package io.stowage.sim.mutation;

import java.lang.classfile.instruction.InvokeInstruction;

/**
 * Selects call sites within a method: all calls of one callee, or one of them. The expected number of call sites guards
 * against an edit changing its meaning when the code changes.
 *
 * @param owner the simple name of the called class.
 * @param name the name of the called method.
 * @param parameters the called method's parameter count, or -1 for any.
 * @param which the selected call site, counted from 1 in code order, or 0 for all.
 * @param sites the expected number of call sites.
 */
record Call(String owner, String name, int parameters, int which, int sites) {
    private static final int ANY = -1;

    /** Selects the only call of {@code Owner.name}, or of {@code Owner.name/parameters} for an overloaded method. */
    static Call of(final String callee) {
        final int dot = callee.indexOf('.');
        final int slash = callee.indexOf('/');
        final String name = callee.substring(dot + 1, slash < 0 ? callee.length() : slash);
        final int parameters = slash < 0 ? ANY : Integer.parseInt(callee.substring(slash + 1));
        return new Call(callee.substring(0, dot), name, parameters, 0, 1);
    }

    /** Selects all call sites, of which there must be exactly {@code count}. */
    Call all(final int count) {
        return new Call(owner, name, parameters, 0, count);
    }

    /** Selects call site {@code nth}, counted from 1, of exactly {@code count}. */
    Call only(final int nth, final int count) {
        return new Call(owner, name, parameters, nth, count);
    }

    boolean matches(final InvokeInstruction invoke) {
        final String called = invoke.owner().asInternalName();
        return called.substring(called.lastIndexOf('/') + 1).equals(owner)
                && invoke.name().equalsString(name)
                && (parameters == ANY || invoke.typeSymbol().parameterCount() == parameters);
    }

    boolean selects(final int nth) {
        return which == 0 || which == nth;
    }

    String callee() {
        return owner + "." + name + (parameters == ANY ? "" : "/" + parameters);
    }
}
