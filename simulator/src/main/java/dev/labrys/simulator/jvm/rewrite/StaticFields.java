package dev.labrys.simulator.jvm.rewrite;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CLASS_INIT_NAME;
import static java.lang.constant.ConstantDescs.INIT_NAME;
import static java.lang.constant.ConstantDescs.MTD_void;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.FieldModel;
import java.lang.classfile.Label;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/// Moves the static fields of each class of a program into a holder, of which every process has its
/// own instance. See `Statics` in the runtime.
final class StaticFields {
  /// The new name of a static initializer.
  static final String INITIALIZER = "$clinit";

  static final String HOLDER = "$$Statics";
  private static final ClassDesc STATICS = ClassDesc.of("jdk.internal.sim.Statics");

  private final Map<String, ClassModel> classes;
  private final Map<String, Integer> numbers = new HashMap<>();
  private final Map<String, Boolean> initializing = new HashMap<>();

  StaticFields(SortedMap<String, ClassModel> classes) {
    this.classes = classes;
    classes.forEach((name, type) -> {
      if (needsInitialization(name) || type.fields().stream().anyMatch(StaticFields::moves)) {
        numbers.put(name, numbers.size());
      }
    });
  }

  int holders() {
    return numbers.size();
  }

  /// Returns whether the first use of a class runs any of the program's static initializers.
  boolean needsInitialization(String name) {
    Boolean needs = initializing.get(name);
    if (needs == null) {
      ClassModel type = classes.get(name);
      needs =
          type != null && (hasInitializer(type) || initializedBefore(type).findAny().isPresent());
      initializing.put(name, needs);
    }
    return needs;
  }

  /// Returns the superclass and the interfaces with default methods, if they need initialization.
  private Stream<String> initializedBefore(ClassModel type) {
    if (type.flags().has(AccessFlag.INTERFACE)) {
      return Stream.empty();
    }
    return supertypes(type)
        .filter(parent ->
            parent.methods().stream()
                .anyMatch(
                    method -> method.code().isPresent() && !method.flags().has(AccessFlag.STATIC)))
        .map(parent -> parent.thisClass().asInternalName())
        .filter(this::needsInitialization);
  }

  private Stream<ClassModel> supertypes(ClassModel type) {
    return Stream.concat(type.superclass().stream(), type.interfaces().stream())
        .flatMap(parent -> Stream.ofNullable(classes.get(parent.asInternalName())));
  }

  private static boolean hasInitializer(ClassModel type) {
    return type.methods().stream()
        .anyMatch(method -> method.methodName().equalsString(CLASS_INIT_NAME));
  }

  private static boolean moves(FieldModel field) {
    return field.flags().has(AccessFlag.STATIC)
        && !(field.flags().has(AccessFlag.FINAL)
            && field.findAttribute(Attributes.constantValue()).isPresent());
  }

  /// Pushes the holder of a class, which initializes it.
  static CodeBuilder load(CodeBuilder code, String type) {
    return code.invokestatic(holder(type), "get", MethodTypeDesc.of(holder(type)));
  }

  private static ClassDesc holder(String type) {
    return ClassDesc.ofInternalName(type + HOLDER);
  }

  /// Emits the replacement of a `getstatic` or `putstatic`.
  void access(CodeBuilder code, FieldInstruction access) {
    String name = access.name().stringValue();
    Optional<FieldModel> field =
        Optional.ofNullable(classes.get(access.owner().asInternalName()))
            .flatMap(owner -> resolve(owner, name))
            .filter(StaticFields::moves);
    if (field.isEmpty()) {
      code.with(access);
      return;
    }
    String owner = field.get().parent().orElseThrow().thisClass().asInternalName();
    load(code, owner);
    if (access.opcode() == Opcode.GETSTATIC) {
      code.getfield(holder(owner), name, access.typeSymbol());
    } else {
      boolean isWide = TypeKind.from(access.typeSymbol()).slotSize() == 2;
      (isWide ? code.dup_x2().pop() : code.swap())
          .putfield(holder(owner), name, access.typeSymbol());
    }
  }

  /// Resolves a field as in JVMS §5.4.3.2, where interfaces precede the superclass.
  private Optional<FieldModel> resolve(ClassModel type, String name) {
    return type.fields().stream()
        .filter(field -> field.fieldName().equalsString(name))
        .findAny()
        .or(() ->
            supertypes(type).toList().reversed().stream()
                .flatMap(parent -> resolve(parent, name).stream())
                .findFirst());
  }

  /// Generates the holder of a class, if it needs one.
  Optional<byte[]> generateHolder(ClassModel type) {
    ClassDesc self = holder(type.thisClass().asInternalName());
    return Optional.ofNullable(numbers.get(type.thisClass().asInternalName()))
        .map(number ->
            ClassFiles.FORMAT.build(
                self,
                builder -> {
                  builder.withFlags(AccessFlag.PUBLIC, AccessFlag.FINAL).withSuperclass(STATICS);
                  type.fields().stream()
                      .filter(StaticFields::moves)
                      .forEach(field ->
                          builder.withField(
                              field.fieldName().stringValue(),
                              field.fieldTypeSymbol(),
                              ClassFile.ACC_PUBLIC));
                  builder.withMethodBody(
                      INIT_NAME,
                      MTD_void,
                      0,
                      code -> code.aload(0).invokespecial(STATICS, INIT_NAME, MTD_void).return_());
                  builder.withMethodBody(
                      "run", MTD_void, ClassFile.ACC_PROTECTED, code -> run(code, type));
                  builder.withMethodBody(
                      "get",
                      MethodTypeDesc.of(self),
                      ClassFile.ACC_PUBLIC | ClassFile.ACC_STATIC,
                      code -> get(code, self, number));
                  builder.withMethodBody(
                      "create",
                      MethodTypeDesc.of(CD_Object),
                      ClassFile.ACC_STATIC,
                      code -> create(code, self, number));
                }));
  }

  private void run(CodeBuilder code, ClassModel type) {
    initializedBefore(type).forEach(parent -> load(code, parent).pop());
    if (hasInitializer(type)) {
      code.invokestatic(
          type.thisClass().asSymbol(),
          INITIALIZER,
          MTD_void,
          type.flags().has(AccessFlag.INTERFACE));
    }
    code.return_();
  }

  /// The fast path, which is small enough to be inlined.
  private static void get(CodeBuilder code, ClassDesc self, int number) {
    Label found = code.newLabel();
    code.getstatic(ClassFiles.CALLS, "statics", CD_Object.arrayType())
        .loadConstant(number)
        .aaload();
    code.dup().ifnonnull(found).pop().invokestatic(self, "create", MethodTypeDesc.of(CD_Object));
    code.labelBinding(found).checkcast(self).areturn();
  }

  private static void create(CodeBuilder code, ClassDesc self, int number) {
    Label found = code.newLabel();
    code.loadConstant(number).invokestatic(STATICS, "find", MethodTypeDesc.of(STATICS, CD_int));
    code.dup().ifnonnull(found).pop().new_(self).dup().invokespecial(self, INIT_NAME, MTD_void);
    code.labelBinding(found).loadConstant(number);
    code.invokevirtual(STATICS, "initialize", MethodTypeDesc.of(CD_Object, CD_int)).areturn();
  }
}
