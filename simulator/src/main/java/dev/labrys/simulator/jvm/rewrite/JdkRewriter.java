package dev.labrys.simulator.jvm.rewrite;

import static dev.labrys.simulator.jvm.rewrite.ClassFiles.CALLS;
import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_boolean;
import static java.lang.constant.ConstantDescs.CD_void;

import dev.labrys.simulator.jvm.rewrite.Hooks.Hook;
import dev.labrys.simulator.jvm.rewrite.Hooks.Kind;
import dev.labrys.simulator.jvm.rewrite.Hooks.Member;
import java.io.IOException;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// Applies the hooks of the runtime to the running JDK, for `--patch-module`. The package
/// [dev.labrys.simulator.jvm] describes the design.
public final class JdkRewriter {
  /// The modules to patch.
  public static final List<String> MODULES =
      List.of(
          "java.base",
          "java.logging",
          "java.management",
          "java.net.http",
          "jdk.httpserver",
          "jdk.management");

  /// A native method can't get a body, so its callers use a static method with this suffix.
  static final String BRIDGE = "$simulated";

  /// The classes that may block, or call the program, while they hold a monitor.
  private static final Pattern SIMULATED_MONITORS =
      Pattern.compile(
          "(java/(lang/Throwable|util/(?!zip|jar)|io/|net/|nio/channels/|nio/file/)"
              + "|sun/nio/(ch/|cs/Stream)|sun/net/(www/http|httpserver)/|jdk/internal/net/http/).*");

  /// The methods that end a run with an error, because they would reach the real operating system.
  private static final Map<String, String> UNSUPPORTED =
      Map.ofEntries(
          Map.entry("sun/nio/ch/Net.join4", "multicast"),
          Map.entry("sun/nio/ch/UnixDomainSockets.socket", "Unix domain sockets"),
          Map.entry(
              "java/nio/channels/spi/AsynchronousChannelProvider.provider",
              "asynchronous socket channels"),
          Map.entry(
              "java/util/logging/FileHandler.openFiles", "a FileHandler of java.util.logging"),
          Map.entry("sun/nio/fs/UnixNativeDispatcher.symlink", "symbolic links"),
          Map.entry("sun/nio/fs/LinuxFileSystem.newWatchService", "a WatchService"),
          Map.entry("sun/nio/fs/UnixNativeDispatcher.chown", "file owners"),
          Map.entry("sun/nio/fs/UnixNativeDispatcher.lchown", "file owners"),
          Map.entry("sun/nio/fs/UnixNativeDispatcher.fsetxattr", "extended attributes"),
          Map.entry("sun/nio/fs/UnixNativeDispatcher.fremovexattr", "extended attributes"),
          Map.entry("sun/nio/fs/UnixNativeDispatcher.mknod", "device files"),
          Map.entry("sun/nio/fs/UnixNativeDispatcher.fchmodat", "the permissions of links"));

  private final Hooks hooks;
  private final Map<String, ClassModel> classes = new HashMap<>();

  private JdkRewriter(Hooks hooks) {
    this.hooks = hooks;
  }

  /// Adds the changed classes to the compiled runtime, which has a folder for each module.
  public static void patch(Path runtime) throws IOException {
    JdkRewriter rewriter = new JdkRewriter(new Hooks(ClassFiles.read(runtime).values()));
    for (String module : MODULES) {
      rewriter.patchModule(module, runtime.resolve(module));
    }
  }

  private void patchModule(String module, Path folder) throws IOException {
    Map<String, ClassModel> own = ClassFiles.read(Path.of(URI.create("jrt:/" + module)));
    classes.putAll(own);
    for (ClassModel type : own.values()) {
      if (affects(type)) {
        Path file = folder.resolve(type.thisClass().asInternalName() + ClassFiles.SUFFIX);
        Files.createDirectories(file.resolveSibling(""));
        Files.write(file, rewrite(type));
      }
    }
  }

  private boolean affects(ClassModel type) {
    for (PoolEntry entry : type.constantPool()) {
      if (entry instanceof MemberRefEntry used
          && hooks.inherited(Member.of(used), classes).stream()
              .anyMatch(hook -> hook.isNative() || hook.kind() == Kind.STATIC_FIELD)) {
        return true;
      }
    }
    return type.methods().stream()
        .anyMatch(method ->
            !hooks.of(Member.of(method)).isEmpty()
                || unsupported(method).isPresent()
                || (hasSimulatedMonitors(method) && usesMonitors(method)));
  }

  private static boolean hasSimulatedMonitors(MethodModel method) {
    return SIMULATED_MONITORS.matcher(Member.of(method).owner()).matches();
  }

  private static boolean usesMonitors(MethodModel method) {
    return method.flags().has(AccessFlag.SYNCHRONIZED)
        || method.code().stream()
            .flatMap(CodeModel::elementStream)
            .anyMatch(element ->
                element instanceof MonitorInstruction
                    || (element instanceof InvokeInstruction call
                        && MonitorTransform.isMonitorMethod(Member.of(call.method()))));
  }

  private static Optional<String> unsupported(MethodModel method) {
    return Optional.ofNullable(
        UNSUPPORTED.get(Member.of(method).owner() + "." + method.methodName()));
  }

  private byte[] rewrite(ClassModel type) {
    ClassTransform methods =
        (builder, element) -> {
          if (element instanceof MethodModel method) {
            rewrite(builder, method);
          } else {
            builder.with(element);
          }
        };
    return ClassFiles.FORMAT.transformClass(
        type,
        methods.andThen(
            ClassTransform.endHandler(
                builder -> extend(builder, type.thisClass().asInternalName()))));
  }

  private void extend(ClassBuilder builder, String type) {
    if (type.equals("java/lang/Thread")) {
      builder.withField("simulatedTask", CD_Object, ClassFile.ACC_PRIVATE);
    }
    for (Hook hook : hooks.overridesIn(type)) {
      MethodTypeDesc signature = hook.method().methodTypeSymbol().dropParameterTypes(0, 1);
      builder.withMethodBody(
          hook.method().methodName().stringValue(),
          signature,
          ClassFile.ACC_PUBLIC,
          code -> forward(code, hook.method(), 0).return_(TypeKind.from(signature.returnType())));
    }
  }

  private void rewrite(ClassBuilder builder, MethodModel method) {
    String name = method.methodName().stringValue();
    Body body = new Body(method, hooks.of(Member.of(method)));
    if (method.code().isEmpty()) {
      builder.with(method);
      if (!body.own.isEmpty()) {
        builder.withMethodBody(
            name + BRIDGE,
            ClassFiles.withReceiver(method),
            ClassFile.ACC_PUBLIC | ClassFile.ACC_STATIC | ClassFile.ACC_SYNTHETIC,
            body::bridge);
      }
    } else if (hasSimulatedMonitors(method)) {
      ClassFiles.copy(
          builder,
          method,
          name,
          method.flags().flagsMask() & ~ClassFile.ACC_SYNCHRONIZED,
          body.andThen(new MonitorTransform(method, false)));
    } else {
      ClassFiles.copy(builder, method, name, method.flags().flagsMask(), body);
    }
  }

  private static CodeBuilder forward(CodeBuilder code, MethodModel target, int firstSlot) {
    return ClassFiles.invoke(
        ClassFiles.loadArguments(code, target.methodTypeSymbol(), firstSlot), target);
  }

  /// Passes the value on the stack through the hooks of one kind.
  private static void map(CodeBuilder code, List<Hook> all, Kind kind, ClassDesc type) {
    all.stream()
        .filter(hook -> hook.kind() == kind)
        .forEach(hook -> ClassFiles.invoke(code, hook.method()).checkcast(type));
  }

  /// Applies the hooks of one method, and those of the members that it uses.
  private final class Body implements CodeTransform {
    private final MethodModel method;
    private final List<Hook> own;
    private final ClassDesc result;

    Body(MethodModel method, List<Hook> own) {
      this.method = method;
      this.own = own;
      this.result = method.methodTypeSymbol().returnType();
    }

    @Override
    public void atStart(CodeBuilder code) {
      unsupported(method)
          .ifPresent(feature ->
              code.ldc(feature)
                  .invokestatic(CALLS, "unsupported", MethodTypeDesc.of(CD_void, CD_String)));
      for (Hook hook : own) {
        if (hook.kind() == Kind.BEFORE) {
          forward(code, hook.method(), 1);
        } else if (hook.kind() == Kind.REPLACE) {
          replace(code, hook);
        }
      }
    }

    private void replace(CodeBuilder code, Hook hook) {
      Label original = code.newLabel();
      hook.condition()
          .ifPresentOrElse(
              condition -> forward(code, condition, 0),
              () -> code.invokestatic(CALLS, "isSimulated", MethodTypeDesc.of(CD_boolean)));
      forward(code.ifeq(original), hook.method(), 0);
      if (!result.isPrimitive()) {
        code.checkcast(result);
      }
      code.return_(TypeKind.from(result)).labelBinding(original);
    }

    @Override
    public void accept(CodeBuilder code, CodeElement element) {
      switch (element) {
        case ReturnInstruction _ -> {
          map(code, own, Kind.RESULT, result);
          code.with(element);
        }
        case FieldInstruction field when field.opcode() == Opcode.GETSTATIC ->
            map(
                code.with(field),
                hooks.of(Member.of(field.field())),
                Kind.STATIC_FIELD,
                field.typeSymbol());
        case InvokeInstruction call
            when hooks.inherited(Member.of(call.method()), classes).stream()
                .anyMatch(Hook::isNative) ->
            code.invokestatic(
                call.owner().asSymbol(),
                call.name() + BRIDGE,
                call.opcode() == Opcode.INVOKESTATIC
                    ? call.typeSymbol()
                    : call.typeSymbol().insertParameterTypes(0, call.owner().asSymbol()));
        default -> code.with(element);
      }
    }

    void bridge(CodeBuilder code) {
      atStart(code);
      ClassFiles.loadArguments(code, ClassFiles.withReceiver(method), 0)
          .invoke(
              method.flags().has(AccessFlag.STATIC) ? Opcode.INVOKESTATIC : Opcode.INVOKEVIRTUAL,
              ClassFiles.owner(method),
              method.methodName().stringValue(),
              method.methodTypeSymbol(),
              false);
      accept(code, ReturnInstruction.of(TypeKind.from(result)));
    }
  }
}
