package dev.labrys.simulator.jvm.rewrite;

import static dev.labrys.simulator.jvm.rewrite.ClassFiles.CALLS;
import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CLASS_INIT_NAME;
import static java.lang.constant.ConstantDescs.INIT_NAME;
import static java.lang.constant.ConstantDescs.MTD_void;

import dev.labrys.sdk.Bugs;
import dev.labrys.sdk.internal.RanBlocks;
import dev.labrys.simulator.jvm.rewrite.Hooks.Member;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.lang.classfile.AccessFlags;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFileVersion;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.constant.ConstantDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.DynamicCallSiteDesc;
import java.lang.constant.MethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/// Rewrites the classes of a program, so that many processes can share them and its threads can be
/// switched. The result precedes the original class path, which still provides the resources.
public final class ProgramRewriter {
  /// The resource with the number of classes that have static state.
  public static final String CLASS_COUNT = "META-INF/labrys/class-count";

  /// The methods of `java.util.concurrent` before which a thread may be delayed.
  private static final Set<String> RACING_METHODS =
      Set.of(
          "lock",
          "lockInterruptibly",
          "tryLock",
          "execute",
          "submit",
          "complete",
          "offer",
          "countDown",
          "compareAndSet");

  private static final Pattern DEBUG_MESSAGE = Pattern.compile("(debug|trace)\\(.*\\)V");
  private static final Pattern DEBUG_GUARD = Pattern.compile("is(Debug|Trace)Enabled\\(\\)Z");

  static final String BUGS = Bugs.class.getName().replace('.', '/');

  /// The classes of the SDK whose methods the runtime replaces, because they must reach the host.
  private static final Set<String> REPLACED =
      Set.of(BUGS, RanBlocks.class.getName().replace('.', '/'));

  private final Hooks hooks;
  private final Map<String, ClassModel> classes;
  private final StaticFields statics;

  private ProgramRewriter(Hooks hooks, StaticFields statics, Map<String, ClassModel> classes) {
    this.classes = classes;
    this.hooks = hooks;
    this.statics = statics;
  }

  /// Writes the rewritten classes of a class path to a jar.
  ///
  /// @param runtime the folder of the compiled runtime
  public static void rewrite(List<Path> classPath, Path runtime, Path jar) throws IOException {
    SortedMap<String, ClassModel> classes = new TreeMap<>();
    for (Path entry : classPath.reversed()) {
      classes.putAll(ClassFiles.read(entry));
    }
    StaticFields statics = new StaticFields(classes);
    ProgramRewriter rewriter =
        new ProgramRewriter(new Hooks(ClassFiles.read(runtime).values()), statics, classes);
    try (ZipOutputStream out =
        new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(jar)))) {
      out.setLevel(Deflater.NO_COMPRESSION);
      add(
          CLASS_COUNT,
          Integer.toString(statics.holders()).getBytes(StandardCharsets.US_ASCII),
          out);
      for (Map.Entry<String, ClassModel> type : classes.entrySet()) {
        add(type.getKey() + ClassFiles.SUFFIX, rewriter.rewrite(type.getValue()), out);
        Optional<byte[]> holder = statics.generateHolder(type.getValue());
        if (holder.isPresent()) {
          add(type.getKey() + StaticFields.HOLDER + ClassFiles.SUFFIX, holder.get(), out);
        }
      }
    }
  }

  private static void add(String name, byte[] content, ZipOutputStream out) throws IOException {
    out.putNextEntry(new ZipEntry(name));
    out.write(content);
  }

  private byte[] rewrite(ClassModel type) throws IOException {
    try {
      return ClassFiles.FORMAT.transformClass(
          type,
          (builder, element) -> {
            switch (element) {
              // Older versions allow no static method in an interface.
              case ClassFileVersion version
                  when version.majorVersion() < ClassFile.JAVA_8_VERSION
                      && type.flags().has(AccessFlag.INTERFACE) ->
                  builder.withVersion(ClassFile.JAVA_8_VERSION, 0);
              case AccessFlags flags when flags.has(AccessFlag.INTERFACE) ->
                  builder.withFlags(
                      (flags.flagsMask() | ClassFile.ACC_ABSTRACT) & ~ClassFile.ACC_SUPER);
              case MethodModel method when method.code().isPresent() -> rewrite(builder, method);
              default -> builder.with(element);
            }
          });
    } catch (IllegalArgumentException e) {
      throw new IOException(
          "can't rewrite %s: %s".formatted(type.thisClass().asInternalName(), e.getMessage()), e);
    }
  }

  private void rewrite(ClassBuilder builder, MethodModel method) {
    CodeTransform transform = new MonitorTransform(method, true).andThen(new Body(method));
    if (method.methodName().equalsString(CLASS_INIT_NAME)) {
      ClassFiles.copy(
          builder,
          method,
          StaticFields.INITIALIZER,
          ClassFile.ACC_PUBLIC | ClassFile.ACC_STATIC | ClassFile.ACC_SYNTHETIC,
          transform);
    } else {
      ClassFiles.copy(
          builder,
          method,
          method.methodName().stringValue(),
          method.flags().flagsMask() & ~ClassFile.ACC_SYNCHRONIZED,
          transform);
    }
  }

  /// Returns the hook that the program must call in place of a method.
  private Optional<DirectMethodHandleDesc> replacement(Member called) {
    return hooks.inherited(called, classes).stream()
        .filter(hook -> hook.kind() == Hooks.Kind.CALL || hook.isNative())
        .findAny()
        .map(Hooks.Hook::method)
        .map(hook ->
            MethodHandleDesc.ofMethod(
                DirectMethodHandleDesc.Kind.STATIC,
                ClassFiles.owner(hook),
                hook.methodName().stringValue(),
                hook.methodTypeSymbol()));
  }

  /// Redirects a method reference, such as `System::nanoTime`.
  private ConstantDesc redirect(ConstantDesc argument) {
    if (!(argument instanceof DirectMethodHandleDesc handle)
        || !handle.owner().isClassOrInterface()) {
      return argument;
    }
    String owner = handle.owner().descriptorString();
    Member called =
        new Member(
            owner.substring(1, owner.length() - 1), handle.methodName(), handle.lookupDescriptor());
    return handle.kind() == DirectMethodHandleDesc.Kind.VIRTUAL
            && MonitorTransform.isMonitorMethod(called)
        ? MethodHandleDesc.ofMethod(
            DirectMethodHandleDesc.Kind.STATIC,
            CALLS,
            called.name(),
            handle.invocationType().changeParameterType(0, CD_Object))
        : replacement(called).orElse(handle);
  }

  private final class Body implements CodeTransform {
    private final MethodModel method;
    private final Set<Label> passed = new HashSet<>();

    Body(MethodModel method) {
      this.method = method;
    }

    @Override
    public void atStart(CodeBuilder code) {
      Member self = Member.of(method);
      boolean isFirstUse =
          method.flags().has(AccessFlag.STATIC)
              ? !self.name().equals(CLASS_INIT_NAME)
              : self.name().equals(INIT_NAME);
      if (isFirstUse && statics.needsInitialization(self.owner())) {
        StaticFields.load(code, self.owner()).pop();
      }
    }

    @Override
    public void accept(CodeBuilder code, CodeElement element) {
      if (element instanceof LabelTarget target) {
        passed.add(target.label());
      }
      switch (element) {
        case BranchInstruction jump when passed.contains(jump.target()) ->
            code.invokestatic(CALLS, "loop", MTD_void).with(jump);
        case FieldInstruction field
            when field.opcode() == Opcode.GETSTATIC || field.opcode() == Opcode.PUTSTATIC ->
            statics.access(code, field);
        case InvokeInstruction call when callsLogger(call, DEBUG_MESSAGE) ->
            setLogging(setLogging(code.iconst_1()).with(call).iconst_0());
        // The arguments of a guarded message are part of the logging.
        case InvokeInstruction call when callsLogger(call, DEBUG_GUARD) ->
            setLogging(code.with(call).dup());
        case InvokeInstruction call when REPLACED.contains(call.owner().asInternalName()) ->
            code.invokestatic(CALLS, call.name().stringValue(), call.typeSymbol());
        case InvokeInstruction call -> invoke(code, call);
        case InvokeDynamicInstruction site -> link(code, site);
        default -> code.with(element);
      }
    }

    private static boolean callsLogger(InvokeInstruction call, Pattern method) {
      String owner = call.owner().asInternalName();
      return (owner.endsWith("Logger") || owner.endsWith("/Log"))
          && method.matcher(call.name().stringValue() + call.type().stringValue()).matches();
    }

    private static CodeBuilder setLogging(CodeBuilder code) {
      return code.invokestatic(CALLS, "setLogging", MethodTypeDesc.ofDescriptor("(Z)V"));
    }

    private void invoke(CodeBuilder code, InvokeInstruction call) {
      Member called = Member.of(call.method());
      if (RACING_METHODS.contains(called.name())
          && called.owner().startsWith("java/util/concurrent/")) {
        code.invokestatic(CALLS, "mayPreempt", MTD_void);
      }
      replacement(called)
          .ifPresentOrElse(
              hook -> code.invokestatic(hook.owner(), hook.methodName(), hook.invocationType()),
              () -> code.with(call));
    }

    private void link(CodeBuilder code, InvokeDynamicInstruction site) {
      List<ConstantDesc> arguments =
          site.bootstrapArgs().stream().map(ProgramRewriter.this::redirect).toList();
      if (arguments.equals(site.bootstrapArgs())) {
        code.with(site);
        return;
      }
      // A captured receiver must have exactly the type of the static method's parameter.
      MethodTypeDesc type = site.typeSymbol();
      if (type.parameterCount() == 1 && arguments.get(1) instanceof MethodHandleDesc target) {
        type = type.changeParameterType(0, target.invocationType().parameterType(0));
      }
      code.invokedynamic(
          DynamicCallSiteDesc.of(
              site.bootstrapMethod(),
              site.name().stringValue(),
              type,
              arguments.toArray(ConstantDesc[]::new)));
    }
  }
}
