package jdk.internal.sim;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodHandles.Lookup;
import java.lang.reflect.Field;
import java.security.ProtectionDomain;
import java.util.Arrays;
import java.util.Optional;
import jdk.internal.access.SharedSecrets;

/// Lets the classes that a program generates, such as serializers, read its [Statics].
public final class DefinitionHooks {
  private static final String LOOKUP = "java.lang.invoke.MethodHandles$Lookup";

  private DefinitionHooks() {}

  public static boolean isOfProgram(ClassLoader loader) {
    return ReflectionHooks.isInProgram(loader.getClass());
  }

  @Hook(value = "java.lang.ClassLoader", when = "isOfProgram")
  public static Class<?> defineClass(
      ClassLoader loader,
      String name,
      byte[] bytes,
      int offset,
      int length,
      ProtectionDomain domain) {
    byte[] rewritten = rewrite(Arrays.copyOfRange(bytes, offset, offset + length));
    return SharedSecrets.getJavaLangAccess().defineClass(loader, name, rewritten, domain, null);
  }

  /// The next process would define the class again in the same loader.
  @Hook(value = LOOKUP, kind = Hook.Kind.CALL)
  public static Class<?> defineClass(Lookup lookup, byte[] bytes) {
    throw Task.current().abort("uses Lookup.defineClass" + Calls.NOT_SUPPORTED);
  }

  @Hook(value = LOOKUP, kind = Hook.Kind.CALL)
  public static Lookup defineHiddenClass(
      Lookup lookup, byte[] bytes, boolean initializes, Lookup.ClassOption... options)
      throws IllegalAccessException {
    return lookup.defineHiddenClass(rewrite(bytes), initializes, options);
  }

  private static byte[] rewrite(byte[] bytes) {
    ClassFile format = ClassFile.of(ClassFile.StackMapsOption.DROP_STACK_MAPS);
    return format.transformClass(
        format.parse(bytes), ClassTransform.transformingMethodBodies(DefinitionHooks::rewrite));
  }

  private static void rewrite(CodeBuilder code, CodeElement element) {
    if (element instanceof FieldInstruction access
        && moved(access).orElse(null) instanceof Field field) {
      if (access.opcode() == Opcode.PUTSTATIC) {
        Calls.unsupported("a generated class that assigns the static field " + field.getName());
      }
      ClassDesc holder = ClassDesc.of(field.getDeclaringClass().getName());
      code.invokestatic(holder, "get", MethodTypeDesc.of(holder))
          .getfield(holder, field.getName(), access.typeSymbol());
    } else {
      code.with(element);
    }
  }

  private static Optional<Field> moved(FieldInstruction access) {
    if (access.opcode() == Opcode.GETFIELD || access.opcode() == Opcode.PUTFIELD) {
      return Optional.empty();
    }
    try {
      Class<?> owner =
          Class.forName(
              access.owner().asInternalName().replace('/', '.'),
              false,
              ClassLoader.getSystemClassLoader());
      Field field = ReflectionHooks.field(owner, access.name().stringValue());
      return ReflectionHooks.isMoved(field) ? ReflectionHooks.moved(field) : Optional.empty();
    } catch (ReflectiveOperationException _) {
      // The field belongs to a generated class.
      return Optional.empty();
    }
  }
}
