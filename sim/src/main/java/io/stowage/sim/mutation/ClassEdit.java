package io.stowage.sim.mutation;

import java.util.List;

/**
 * The bytecode edits for one method of one class.
 *
 * @param className the fully qualified class name.
 * @param methodName the method's name, followed by a slash and the parameter count if it is overloaded.
 * @param edits the edits, all of which must match the method's code.
 */
record ClassEdit(String className, String methodName, List<Edit> edits) {}
