package io.stowage.sim.mutation;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Label;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;

/** Applies an edit to the selected call sites in one method's bytecode, and counts the calls of the callee. */
final class CallEditor implements CodeTransform {
    private final Edit edit;
    private final Call call;
    private int found;

    CallEditor(final Edit edit, final Call call) {
        this.edit = edit;
        this.call = call;
    }

    int found() {
        return found;
    }

    @Override
    public void accept(final CodeBuilder code, final CodeElement element) {
        if (element instanceof InvokeInstruction invoke && call.matches(invoke)) {
            found++;
            if (call.selects(found)) {
                edit(code, invoke);
                return;
            }
        }
        code.with(element);
    }

    private void edit(final CodeBuilder code, final InvokeInstruction invoke) {
        switch (edit) {
            case Edit.Drop dropped -> drop(code, invoke);
            case Edit.DropWhere(Call where, int argument, int value) -> dropWhere(code, invoke, argument, value);
            case Edit.Result(Call of, Change change) -> {
                code.with(invoke);
                change.write(code, TypeKind.from(invoke.typeSymbol().returnType()));
            }
            case Edit.Argument(Call of, int argument, Change change) -> {
                final int[] locals = spill(code, invoke, argument);
                change.write(code, kindOf(invoke, argument));
                reload(code, invoke, locals, argument + 1);
                code.with(invoke);
            }
            case Edit.Redirect(Call from, String to) -> redirect(code, invoke, to);
            case Edit.Body body -> throw new IllegalStateException("a body has no calls: " + body);
        }
    }

    /** Emits a call of {@code method} instead. Checks that it exists, which the JVM does only when the call runs. */
    private static void redirect(final CodeBuilder code, final InvokeInstruction invoke, final String method) {
        final ClassDesc owner = invoke.owner().asSymbol();
        final MethodHandles.Lookup lookup = MethodHandles.lookup();
        try {
            final MethodType type = invoke.typeSymbol().resolveConstantDesc(lookup);
            final Method target = owner.resolveConstantDesc(lookup).getDeclaredMethod(method, type.parameterArray());
            code.invoke(invoke.opcode(), owner, target.getName(), invoke.typeSymbol(), invoke.isInterface());
        } catch (final ReflectiveOperationException e) {
            throw new IllegalStateException("cannot redirect a call to " + owner.displayName() + "." + method, e);
        }
    }

    private static void drop(final CodeBuilder code, final InvokeInstruction invoke) {
        for (int i = invoke.typeSymbol().parameterCount() - 1; i >= 0; i--) {
            Change.pop(code, kindOf(invoke, i));
        }
        if (invoke.opcode() != Opcode.INVOKESTATIC) {
            code.pop();
        }
        Change.push(code, TypeKind.from(invoke.typeSymbol().returnType()), 0);
    }

    /**
     * Emits code that skips the call if its argument at index {@code argument} equals {@code value}. The arguments and
     * the receiver are saved in locals during the comparison.
     */
    private static void dropWhere(
            final CodeBuilder code, final InvokeInstruction invoke, final int argument, final int value) {
        final int[] locals = spill(code, invoke, -1);
        final int receiver = code.allocateLocal(TypeKind.REFERENCE);
        code.astore(receiver);
        final Label end = code.newLabel();
        code.iload(locals[argument]).loadConstant(value).if_icmpeq(end);
        code.aload(receiver);
        reload(code, invoke, locals, 0);
        code.with(invoke).labelBinding(end);
    }

    /**
     * Emits code that moves the arguments after index {@code after} from the stack into locals. Returns the locals'
     * slots, by argument index.
     */
    private static int[] spill(final CodeBuilder code, final InvokeInstruction invoke, final int after) {
        final int[] locals = new int[invoke.typeSymbol().parameterCount()];
        for (int i = locals.length - 1; i > after; i--) {
            final TypeKind kind = kindOf(invoke, i);
            locals[i] = code.allocateLocal(kind);
            code.storeLocal(kind, locals[i]);
        }
        return locals;
    }

    private static void reload(
            final CodeBuilder code, final InvokeInstruction invoke, final int[] locals, final int from) {
        for (int i = from; i < locals.length; i++) {
            code.loadLocal(kindOf(invoke, i), locals[i]);
        }
    }

    private static TypeKind kindOf(final InvokeInstruction invoke, final int argument) {
        final ClassDesc type = invoke.typeSymbol().parameterType(argument);
        return TypeKind.from(type);
    }
}
