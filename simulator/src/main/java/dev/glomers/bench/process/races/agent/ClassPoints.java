package dev.glomers.bench.process.races.agent;

import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Inserts a scheduling point before each instruction of a class whose effect another thread may see or change: accesses to
 * fields that are not final, stores into arrays, entries into monitors, and calls. Calls cover atomics, locks, concurrent
 * collections and synchronized methods. A point leaves the operand stack as it was, so the stack map frames stay valid.
 */
final class ClassPoints extends ClassVisitor {
    private static final String POINTS = SchedulingPoints.class.getName().replace('.', '/');

    final boolean isOfJdk;
    final Set<String> finalFields = new LinkedHashSet<>();
    String className = "";

    ClassPoints(ClassVisitor next, boolean isOfJdk) {
        super(Opcodes.ASM9, next);
        this.isOfJdk = isOfJdk;
    }

    @Override
    public void visit(
            int version, int access, String name, @Nullable String signature, String parent, String[] interfaces) {
        className = name;
        super.visit(version, access, name, signature, parent, interfaces);
    }

    @Override
    public FieldVisitor visitField(
            int access, String name, String descriptor, @Nullable String signature, @Nullable Object value) {
        if ((access & Opcodes.ACC_FINAL) != 0) {
            finalFields.add(name);
        }
        return super.visitField(access, name, descriptor, signature, value);
    }

    @Override
    public MethodVisitor visitMethod(
            int access, String name, String descriptor, @Nullable String signature, String @Nullable [] exceptions) {
        MethodVisitor next = super.visitMethod(access, name, descriptor, signature, exceptions);
        // The JVM lets only one thread initialize a class.
        return name.equals("<clinit>") ? next : new MethodPoints(next, name);
    }

    /** Whether a call cannot access shared state, apart from that in instrumented code. */
    static boolean isLocal(String owner, String method) {
        return method.equals("<init>")
                || owner.equals("java/lang/String")
                || owner.equals("java/lang/Math")
                || owner.equals("java/util/Objects")
                || (owner.startsWith("java/lang/") && (method.equals("valueOf") || method.endsWith("Value")));
    }

    static void callPoint(MethodVisitor code, String method, String descriptor) {
        code.visitMethodInsn(Opcodes.INVOKESTATIC, POINTS, method, descriptor, false);
    }

    final class MethodPoints extends MethodVisitor {
        private final String method;
        private final boolean isConstructor;
        private int line;

        MethodPoints(MethodVisitor next, String name) {
            super(Opcodes.ASM9, next);
            this.method = className.replace('/', '.') + "." + name;
            this.isConstructor = name.equals("<init>");
        }

        @Override
        public void visitLineNumber(int number, Label start) {
            line = number;
            super.visitLineNumber(number, start);
        }

        @Override
        public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
            boolean isOfNewObject = isConstructor && opcode == Opcodes.PUTFIELD;
            if (!(owner.equals(className) && (isOfNewObject || finalFields.contains(name)))) {
                insertPoint();
            }
            super.visitFieldInsn(opcode, owner, name, descriptor);
        }

        @Override
        public void visitInsn(int opcode) {
            if (opcode == Opcodes.MONITORENTER || (opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE)) {
                insertPoint();
            }
            super.visitInsn(opcode);
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
            if (!isOfJdk && !isLocal(owner, name)) {
                insertPoint();
            }
            super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
        }

        @Override
        public void visitMaxs(int maxStack, int maxLocals) {
            super.visitMaxs(maxStack + 1, maxLocals);
        }

        void insertPoint() {
            if (isOfJdk) {
                callPoint(mv, "passInJdk", "()V");
            } else {
                mv.visitLdcInsn(method + ":" + line);
                callPoint(mv, "pass", "(Ljava/lang/String;)V");
            }
        }
    }
}
