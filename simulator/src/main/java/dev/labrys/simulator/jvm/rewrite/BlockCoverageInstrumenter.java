package dev.labrys.simulator.jvm.rewrite;

import dev.labrys.sdk.internal.RanBlocks;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.attribute.StackMapTableAttribute;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LineNumber;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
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
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/// Makes the classes of a library report each block of code that they run to [RanBlocks].
///
/// JaCoCo's counters would not do: they say what has run in a JVM, but not on which node and in
/// which step, and its API does not map them to lines.
public final class BlockCoverageInstrumenter implements CodeTransform {
  private static final ClassDesc RAN_BLOCKS = ClassDesc.of(RanBlocks.class.getName());
  private static final MethodTypeDesc ENTER =
      MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_String);
  private static final Pattern LAMBDA = Pattern.compile("lambda\\$(.+)\\$\\d+");

  private final String prefix;
  private final Set<Integer> probeLines;
  private final Optional<StackMapTableAttribute> frames;
  private int line;
  private boolean isNewBlock = true;

  private BlockCoverageInstrumenter(ClassModel type, MethodModel method, String file) {
    String name = LAMBDA.matcher(method.methodName().stringValue()).replaceAll("$1");
    this.prefix = "%s.%s@%s:".formatted(type.thisClass().asSymbol().displayName(), name, file);
    this.probeLines = probeLines(method);
    this.frames = method.code().orElseThrow().findAttribute(Attributes.stackMapTable());
  }

  /// Writes the instrumented classes of a library to a jar. Their stack maps are not exact, so they
  /// must not be verified. Classes in the unnamed package are left out, because they are the
  /// adapter's.
  public static void mark(List<Path> library, Path jar) throws IOException {
    SortedMap<String, ClassModel> classes = new TreeMap<>();
    for (Path entry : library.reversed()) {
      classes.putAll(ClassFiles.read(entry));
    }
    classes.keySet().removeIf(name -> !name.contains("/") || name.startsWith("dev/labrys/sdk/"));
    try (ZipOutputStream out =
        new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(jar)))) {
      for (Map.Entry<String, ClassModel> type : classes.entrySet()) {
        out.putNextEntry(new ZipEntry(type.getKey() + ClassFiles.SUFFIX));
        out.write(mark(type.getValue()));
      }
    }
  }

  private static byte[] mark(ClassModel type) {
    String file =
        type.findAttribute(Attributes.sourceFile())
            .map(source -> source.sourceFile().stringValue())
            .orElse("unknown");
    try {
      return ClassFiles.FORMAT.transformClass(
          type,
          (builder, element) -> {
            if (element instanceof MethodModel method && method.code().isPresent()) {
              ClassFiles.copy(
                  builder,
                  method,
                  method.methodName().stringValue(),
                  method.flags().flagsMask(),
                  new BlockCoverageInstrumenter(type, method, file));
            } else {
              builder.with(element);
            }
          });
    } catch (IllegalArgumentException _) {
      // A generated class can exceed the limits of the format, and is no suspect anyway.
      return ClassFiles.FORMAT.transformClass(type, ClassTransform.ACCEPT_ALL);
    }
  }

  /// Returns the lines that call [Bugs]. They are our code, which a hint must not name.
  private static Set<Integer> probeLines(MethodModel method) {
    Set<Integer> lines = new HashSet<>();
    int line = 0;
    for (CodeElement element : method.code().orElseThrow()) {
      if (element instanceof LineNumber number) {
        line = number.line();
      } else if (element instanceof InvokeInstruction call
          && call.owner().asInternalName().equals(ProgramRewriter.BUGS)) {
        lines.add(line);
      }
    }
    return lines;
  }

  @Override
  public void accept(CodeBuilder code, CodeElement element) {
    if (element instanceof LineNumber number) {
      line = number.line();
    } else if (element instanceof LabelTarget) {
      isNewBlock = true;
    } else if (element instanceof Instruction) {
      if (isNewBlock && !probeLines.contains(line)) {
        code.ldc(prefix + line).invokestatic(RAN_BLOCKS, "enterBlock", ENTER);
      }
      isNewBlock = element instanceof BranchInstruction;
    }
    code.with(element);
  }

  /// Keeps the frames, from which the [ProgramRewriter]'s parser learns the targets of jumps.
  @Override
  public void atEnd(CodeBuilder code) {
    frames.ifPresent(table -> code.with(StackMapTableAttribute.of(table.entries())));
  }
}
