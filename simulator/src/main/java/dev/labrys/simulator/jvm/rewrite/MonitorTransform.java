package dev.labrys.simulator.jvm.rewrite;

import static dev.labrys.simulator.jvm.rewrite.ClassFiles.CALLS;
import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_void;
import static java.lang.constant.ConstantDescs.MTD_void;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Replaces the monitors of one method with calls of the runtime. The method must also lose the
/// flag `synchronized`.
final class MonitorTransform implements CodeTransform {
  private static final MethodTypeDesc WITH_LOCK = MethodTypeDesc.of(CD_void, CD_Object);
  private static final Set<String> METHODS =
      Set.of("wait()V", "wait(J)V", "wait(JI)V", "notify()V", "notifyAll()V");

  private final MethodModel method;
  private final boolean preempts;

  /// The start of the body, if the method is synchronized.
  private @Nullable Label body;

  private int lockSlot;

  /// @param preempts whether the thread may be delayed before it enters a monitor
  MonitorTransform(MethodModel method, boolean preempts) {
    this.method = method;
    this.preempts = preempts;
  }

  static boolean isMonitorMethod(Hooks.Member called) {
    return METHODS.contains(called.name() + called.descriptor());
  }

  @Override
  public void atStart(CodeBuilder code) {
    if (method.flags().has(AccessFlag.SYNCHRONIZED)) {
      lockSlot = code.allocateLocal(TypeKind.REFERENCE);
      CodeBuilder withLock =
          method.flags().has(AccessFlag.STATIC)
              ? code.ldc(ClassFiles.owner(method))
              : code.aload(0);
      enter(withLock.dup().astore(lockSlot));
      body = code.newBoundLabel();
    }
  }

  @Override
  public void accept(CodeBuilder code, CodeElement element) {
    switch (element) {
      case MonitorInstruction monitor when monitor.opcode() == Opcode.MONITORENTER -> enter(code);
      case MonitorInstruction _ -> exit(code);
      case ReturnInstruction _ when body != null -> exit(code.aload(lockSlot)).with(element);
      case InvokeInstruction call
          when call.opcode() != Opcode.INVOKESTATIC
              && isMonitorMethod(Hooks.Member.of(call.method())) ->
          code.invokestatic(
              CALLS,
              call.name().stringValue(),
              call.typeSymbol().insertParameterTypes(0, CD_Object));
      default -> code.with(element);
    }
  }

  @Override
  public void atEnd(CodeBuilder code) {
    if (body != null) {
      Label handler = code.newBoundLabel();
      exit(code.aload(lockSlot)).athrow().exceptionCatchAll(body, handler, handler);
    }
  }

  private void enter(CodeBuilder code) {
    if (preempts) {
      code.invokestatic(CALLS, "mayPreempt", MTD_void);
    }
    code.invokestatic(CALLS, "enter", WITH_LOCK);
  }

  private static CodeBuilder exit(CodeBuilder code) {
    return code.invokestatic(CALLS, "exit", WITH_LOCK);
  }
}
