package dev.labrys.simulator.jvm.rewrite;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.AccessFlags;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeModel;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.MethodElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.TypeKind;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

/// Reads class files, and generates calls.
final class ClassFiles {
  /// The options for class files, which drop stack maps. Computing them would need the whole class
  /// hierarchy, so the simulation runs without verification.
  static final ClassFile FORMAT = ClassFile.of(ClassFile.StackMapsOption.DROP_STACK_MAPS);

  static final ClassDesc CALLS = ClassDesc.of("jdk.internal.sim.Calls");
  static final String SUFFIX = ".class";

  private ClassFiles() {}

  /// Returns the classes in a folder or jar, by their internal names.
  static SortedMap<String, ClassModel> read(Path entry) throws IOException {
    SortedMap<String, ClassModel> classes = new TreeMap<>();
    if (Files.isRegularFile(entry)) {
      try (JarFile jar = new JarFile(entry.toFile(), false, ZipFile.OPEN_READ, Runtime.version())) {
        for (JarEntry file :
            jar.versionedStream().filter(file -> isClass(file.getName())).toList()) {
          add(jar.getInputStream(file).readAllBytes(), classes);
        }
      }
    } else {
      try (Stream<Path> files = Files.walk(entry)) {
        for (Path file :
            files.filter(file -> isClass(entry.relativize(file).toString())).toList()) {
          add(Files.readAllBytes(file), classes);
        }
      }
    }
    return classes;
  }

  private static boolean isClass(String file) {
    return file.endsWith(SUFFIX)
        && !file.endsWith("module-info.class")
        && !file.startsWith("META-INF/");
  }

  private static void add(byte[] bytes, Map<String, ClassModel> classes) {
    ClassModel type = FORMAT.parse(bytes);
    classes.put(type.thisClass().asInternalName(), type);
  }

  static ClassModel ofJdk(String name) throws IOException {
    try (InputStream in =
        ClassLoader.getPlatformClassLoader().getResourceAsStream(name.replace('.', '/') + SUFFIX)) {
      if (in == null) {
        throw new IOException("this JDK has no class " + name);
      }
      return FORMAT.parse(in.readAllBytes());
    }
  }

  static ClassDesc owner(MethodModel method) {
    return method.parent().orElseThrow().thisClass().asSymbol();
  }

  /// Returns the type of a static method that can replace `method`.
  static MethodTypeDesc withReceiver(MethodModel method) {
    return method.flags().has(AccessFlag.STATIC)
        ? method.methodTypeSymbol()
        : method.methodTypeSymbol().insertParameterTypes(0, owner(method));
  }

  /// Calls a static method with the operands on the stack.
  static CodeBuilder invoke(CodeBuilder code, MethodModel method) {
    return code.invokestatic(
        owner(method), method.methodName().stringValue(), method.methodTypeSymbol());
  }

  /// Pushes the local variables from `firstSlot` on, as the arguments of a method.
  static CodeBuilder loadArguments(CodeBuilder code, MethodTypeDesc type, int firstSlot) {
    int slot = firstSlot;
    for (ClassDesc parameter : type.parameterList()) {
      code.loadLocal(TypeKind.from(parameter), slot);
      slot += TypeKind.from(parameter).slotSize();
    }
    return code;
  }

  /// Adds a copy of a method that has code.
  static void copy(
      ClassBuilder type, MethodModel method, String name, int flags, CodeTransform transform) {
    type.withMethod(
        name,
        method.methodTypeSymbol(),
        flags,
        builder -> {
          for (MethodElement element : method) {
            if (element instanceof CodeModel code) {
              builder.transformCode(code, transform);
            } else if (!(element instanceof AccessFlags)) {
              builder.with(element);
            }
          }
        });
  }
}
