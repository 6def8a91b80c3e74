package dev.labrys.simulator.jvm.rewrite;

import static java.lang.constant.ConstantDescs.CD_Object;

import java.io.IOException;
import java.lang.classfile.Annotation;
import java.lang.classfile.AnnotationValue;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.TypeKind;
import java.lang.classfile.attribute.RuntimeInvisibleAnnotationsAttribute;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The methods of the runtime that have the annotation `Hook`, by the JDK members that they apply
/// to.
final class Hooks {
  private static final ClassDesc ANNOTATION = ClassDesc.of("jdk.internal.sim.Hook");

  private final Map<Member, List<Hook>> hooks = new HashMap<>();
  private final Set<String> hookedNames = new HashSet<>();

  /// See `Hook.Kind` in the runtime.
  enum Kind {
    REPLACE,
    BEFORE,
    RESULT,
    STATIC_FIELD,
    OVERRIDE,
    CALL
  }

  /// A field or method, in the notation of class files.
  record Member(String owner, String name, String descriptor) {
    static Member of(MemberRefEntry reference) {
      return new Member(
          reference.owner().asInternalName(),
          reference.name().stringValue(),
          reference.type().stringValue());
    }

    static Member of(MethodModel method) {
      return new Member(
          method.parent().orElseThrow().thisClass().asInternalName(),
          method.methodName().stringValue(),
          method.methodType().stringValue());
    }
  }

  /// @param isNative whether the member has no code, so that its callers must be rewritten
  record Hook(Kind kind, MethodModel method, Optional<MethodModel> condition, boolean isNative) {}

  /// @throws IOException if the running JDK lacks a member that has a hook
  Hooks(Collection<ClassModel> runtime) throws IOException {
    for (ClassModel type : runtime) {
      for (MethodModel method : type.methods()) {
        for (Annotation annotation :
            method
                .findAttribute(Attributes.runtimeInvisibleAnnotations())
                .map(RuntimeInvisibleAnnotationsAttribute::annotations)
                .orElse(List.of())) {
          if (annotation.classSymbol().equals(ANNOTATION)) {
            add(type, method, annotation);
          }
        }
      }
    }
  }

  private void add(ClassModel type, MethodModel method, Annotation annotation) throws IOException {
    Kind kind =
        values(annotation, "kind").stream().map(Kind::valueOf).findAny().orElse(Kind.REPLACE);
    Optional<MethodModel> condition =
        values(annotation, "when").stream()
            .findAny()
            .map(name ->
                type.methods().stream()
                    .filter(each -> each.methodName().equalsString(name))
                    .findAny()
                    .orElseThrow());
    List<String> declared = values(annotation, "name");
    List<String> names = declared.isEmpty() ? List.of(method.methodName().stringValue()) : declared;
    hookedNames.addAll(names);
    for (String owner : values(annotation, "value")) {
      Map<Member, Boolean> targets = targets(ClassFiles.ofJdk(owner), names, kind, method);
      if (targets.isEmpty()) {
        throw new IOException("this JDK has no %s in %s".formatted(names, owner));
      }
      targets.forEach((member, isNative) ->
          hooks
              .computeIfAbsent(member, _ -> new ArrayList<>())
              .add(new Hook(kind, method, condition, isNative)));
    }
  }

  /// Returns the members that a hook applies to, and whether each is native.
  private static Map<Member, Boolean> targets(
      ClassModel owner, List<String> names, Kind kind, MethodModel hook) {
    String name = owner.thisClass().asInternalName();
    return switch (kind) {
      case OVERRIDE -> Map.of(new Member(name, "", ""), false);
      case STATIC_FIELD ->
          owner.fields().stream()
              .filter(field -> names.contains(field.fieldName().stringValue()))
              .collect(
                  Collectors.toMap(
                      field ->
                          new Member(
                              name,
                              field.fieldName().stringValue(),
                              field.fieldType().stringValue()),
                      _ -> false));
      case REPLACE, BEFORE, RESULT, CALL ->
          owner.methods().stream()
              .filter(method -> names.contains(method.methodName().stringValue()))
              .filter(method ->
                  kind == Kind.RESULT
                      || fits(
                          kind == Kind.BEFORE
                              ? method.methodTypeSymbol()
                              : ClassFiles.withReceiver(method),
                          hook.methodTypeSymbol()))
              .collect(
                  Collectors.toMap(Member::of, method -> method.flags().has(AccessFlag.NATIVE)));
    };
  }

  private static boolean fits(MethodTypeDesc target, MethodTypeDesc hook) {
    return TypeKind.from(target.returnType()) == TypeKind.from(hook.returnType())
        && target.parameterCount() == hook.parameterCount()
        && IntStream.range(0, hook.parameterCount())
            .allMatch(i ->
                hook.parameterType(i).equals(target.parameterType(i))
                    || (hook.parameterType(i).equals(CD_Object)
                        && !target.parameterType(i).isPrimitive()));
  }

  private static List<String> values(Annotation annotation, String element) {
    return annotation.elements().stream()
        .filter(each -> each.name().equalsString(element))
        .flatMap(each ->
            each.value() instanceof AnnotationValue.OfArray array
                ? array.values().stream()
                : Stream.of(each.value()))
        .map(value ->
            value instanceof AnnotationValue.OfEnum constant
                ? constant.constantName().stringValue()
                : ((AnnotationValue.OfString) value).stringValue())
        .toList();
  }

  List<Hook> of(Member member) {
    return hooks.getOrDefault(member, List.of());
  }

  /// Returns the hooks of a member that may be named by a subclass of its owner.
  List<Hook> inherited(Member used, Map<String, ClassModel> classes) {
    ClassModel owner = hookedNames.contains(used.name) ? classes.get(used.owner) : null;
    if (owner == null
        || hooks.containsKey(used)
        || owner.methods().stream().map(Member::of).anyMatch(used::equals)) {
      return of(used);
    }
    return owner
        .superclass()
        .map(parent ->
            inherited(new Member(parent.asInternalName(), used.name, used.descriptor), classes))
        .orElse(List.of());
  }

  List<Hook> overridesIn(String owner) {
    return of(new Member(owner, "", ""));
  }
}
