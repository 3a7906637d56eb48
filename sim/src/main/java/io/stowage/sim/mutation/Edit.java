package io.stowage.sim.mutation;

/** What is changed in the code of one method. */
sealed interface Edit {
    /** Calls are left out; what they would return is zero, false or null. */
    record Drop(Call call) implements Edit {}

    /** Calls are left out where an argument has a certain value; for methods that return nothing. */
    record DropWhere(Call call, int argument, int value) implements Edit {}

    /** Calls are made, but return something else. */
    record Result(Call call, Change change) implements Edit {}

    /** Calls are made with another argument, counted from 0. */
    record Argument(Call call, int argument, Change change) implements Edit {}

    /** Another method of the same class, with the same parameters, is called. */
    record Redirect(Call call, String to) implements Edit {}

    /** The method does nothing but return a number, or just return. */
    record Body(long value) implements Edit {}

    static Edit drop(final Call call) {
        return new Drop(call);
    }

    static Edit result(final String callee, final long value) {
        return new Result(Call.of(callee), new Change.Constant(value));
    }

    static Edit returns(final long value) {
        return new Body(value);
    }
}
