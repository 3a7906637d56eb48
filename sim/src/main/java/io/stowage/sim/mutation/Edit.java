package io.stowage.sim.mutation;

/** A mutation of the bytecode of one method. */
sealed interface Edit {
    /** Removes the selected calls, and uses zero, false or null as their result. */
    record Drop(Call call) implements Edit {}

    /**
     * A bytecode mutation that skips the selected calls when their argument at index {@code argument} equals
     * {@code value}. Only for void instance methods.
     */
    record DropWhere(Call call, int argument, int value) implements Edit {}

    /** Makes the selected calls, but changes their result. */
    record Result(Call call, Change change) implements Edit {}

    /** Changes one argument, counted from 0, of the selected calls. */
    record Argument(Call call, int argument, Change change) implements Edit {}

    /** Redirects the selected calls to another method of the same class with the same signature. */
    record Redirect(Call call, String to) implements Edit {}

    /** Replaces the method's body with one that only returns {@code value}, or nothing if the method is void. */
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
