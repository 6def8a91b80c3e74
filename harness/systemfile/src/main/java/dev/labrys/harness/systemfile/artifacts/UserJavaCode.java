package dev.labrys.harness.systemfile.artifacts;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import dev.labrys.cluster.ClientFactory;
import dev.labrys.cluster.NodeFault;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.cluster.config.TextFiles;
import dev.labrys.cluster.host.BuildCache;
import dev.labrys.workload.Workload;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.MethodRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.reflect.Constructor;
import java.lang.reflect.Modifier;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/// A user's workloads, client and faults, in a form that a saved run can load again: a source file,
/// or one object of a class that is already compiled. Loading either executes it.
///
/// @param path the source file, or the jar or directory that has the class of the object
/// @param className the class of the object; empty for a source file
/// @param state the components of the object as JSON, if it is a record
public record UserJavaCode(String path, String className, String state) {
  private static final String LOADER = "labrys-test";

  private static final long MAX_SOURCE_BYTES = 1 << 20;
  private static final Pattern DEPENDENCIES = Pattern.compile("^//DEPS +(.+)$", Pattern.MULTILINE);
  private static final Pattern OBJECT = Pattern.compile("(.+?)!([\\w.$]+)(\\{.*})");
  private static final ObjectMapper JSON =
      JsonMapper.builder()
          .changeDefaultVisibility(rules ->
              rules
                  .with(Visibility.NONE)
                  .withFieldVisibility(Visibility.ANY)
                  .withCreatorVisibility(Visibility.ANY))
          .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .build();

  /// Classes can't be unloaded, so each is loaded once for the whole process. This also keeps an
  /// edit of the file from changing a hunt that has begun.
  private static final Memo<UserJavaCode, List<Object>> LOADED = new Memo<>();

  /// Parses the path of a source file, or the [text][#toString] of an object.
  ///
  /// @param directory the base of a relative path
  public static UserJavaCode parse(String text, Path directory) {
    Matcher object = OBJECT.matcher(text);
    UserJavaCode code =
        object.matches()
            ? new UserJavaCode(object.group(1), object.group(2), object.group(3))
            : new UserJavaCode(text, "", "");
    return code.withPath(directory.resolve(code.path).toAbsolutePath().normalize().toString());
  }

  /// Returns the code that recreates `object`.
  ///
  /// @throws InvalidInputException unless it is a record of plain values, or has no fields
  public static UserJavaCode of(Object object) {
    Class<?> type = object.getClass();
    try {
      String state = JSON.writeValueAsString(object);
      if (type.getCanonicalName() == null || !(type.isRecord() || state.equals("{}"))) {
        throw new IOException("it has no name, or has fields");
      }
      Object _ = JSON.readValue(state, type);
      URI location = type.getProtectionDomain().getCodeSource().getLocation().toURI();
      return new UserJavaCode(Path.of(location).toString(), type.getName(), state);
    } catch (IOException | JacksonException | URISyntaxException e) {
      throw new InvalidInputException(
          "a run saves its test for replays, so %s must be a record of plain values, or a static class without fields"
              .formatted(type.getName()),
          e);
    }
  }

  public UserJavaCode withPath(String other) {
    return new UserJavaCode(other, className, state);
  }

  /// Returns the objects of one type. A source file has one of each of its classes that implement
  /// `Workload`, `ClientFactory` or `NodeFault`, and have a constructor without parameters.
  ///
  /// @throws InvalidInputException if the code can't be compiled or loaded
  public <T> List<T> objects(Class<T> type) {
    try {
      return LOADED.get(this, this::load).stream()
          .filter(type::isInstance)
          .map(type::cast)
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Returns the innermost frame of a stack that is in a user's code.
  public static Optional<StackTraceElement> frameIn(StackTraceElement[] stack) {
    Set<String> classes =
        LOADED.values().stream()
            .flatMap(List::stream)
            .map(object -> object.getClass().getName())
            .collect(Collectors.toSet());
    return Stream.of(stack)
        .filter(frame ->
            LOADER.equals(frame.getClassLoaderName()) || classes.contains(frame.getClassName()))
        .findFirst();
  }

  private List<Object> load() throws IOException {
    try {
      return className.isEmpty() ? loadFile() : List.of(JSON.readValue(state, findClass()));
    } catch (ReflectiveOperationException | LinkageError | JacksonException e) {
      throw new InvalidInputException(
          "can't load %s: %s".formatted(this, Objects.requireNonNullElse(e.getCause(), e)), e);
    }
  }

  private Class<?> findClass() throws IOException, ClassNotFoundException {
    return loader(List.of(path), Thread.currentThread().getContextClassLoader())
        .loadClass(className);
  }

  private List<Object> loadFile() throws IOException, ReflectiveOperationException {
    Path file = Path.of(path);
    if (!path.endsWith(".java")
        || !Files.isRegularFile(file)
        || Files.size(file) > MAX_SOURCE_BYTES) {
      throw new InvalidInputException("expected an existing .java file of at most 1 MiB: " + path);
    }
    String source = TextFiles.read(file);
    BuildCache cache = BuildCache.ofUser();
    List<String> classPath = new ArrayList<>(libraries(source, cache));
    List<String> all = new ArrayList<>(runnerClassPath().map(Path::toString).toList());
    all.addAll(classPath);
    String key = file.getFileName() + source + all.stream().map(UserJavaCode::stamp).toList();
    Path classes = cache.computeIfAbsent("java", key, empty -> compile(all, empty));
    classPath.addFirst(classes.toString());
    ClassLoader loader = loader(classPath, UserJavaCode.class.getClassLoader());
    List<Object> objects = new ArrayList<>();
    for (String name : classNames(classes)) {
      rejectExits(classes.resolve(name.replace('.', '/') + ".class"));
      Class<?> type = loader.loadClass(name);
      for (Constructor<?> constructor : type.getDeclaredConstructors()) {
        if (constructor.getParameterCount() == 0 && isPartOfTest(type)) {
          constructor.setAccessible(true);
          objects.add(constructor.newInstance());
        }
      }
    }
    if (objects.isEmpty()) {
      throw new InvalidInputException(
          path
              + " has no class that implements Workload, ClientFactory or NodeFault, and has a"
              + " constructor without parameters");
    }
    return objects;
  }

  /// An exit would end Labrys without a verdict, and with any exit code.
  private void rejectExits(Path classFile) throws IOException {
    for (PoolEntry entry : ClassFile.of().parse(classFile).constantPool()) {
      if (entry instanceof MethodRefEntry method
          && Set.of("java/lang/System", "java/lang/Runtime")
              .contains(method.owner().asInternalName())
          && Set.of("exit", "halt").contains(method.name().stringValue())) {
        throw new InvalidInputException(path + " must not end the JVM: throw an exception instead");
      }
    }
  }

  /// Returns the class path of Labrys itself.
  public static Stream<Path> runnerClassPath() {
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
        .map(entry -> Path.of(entry).toAbsolutePath());
  }

  private static boolean isPartOfTest(Class<?> type) {
    return type.getCanonicalName() != null
        && !Modifier.isAbstract(type.getModifiers())
        && Stream.of(Workload.class, ClientFactory.class, NodeFault.class)
            .anyMatch(api -> api.isAssignableFrom(type));
  }

  private static String stamp(String entry) {
    return entry + "@" + new File(entry).lastModified();
  }

  /// Returns the class path of the libraries that a source names as JBang's scripts do.
  private static List<String> libraries(String source, BuildCache cache) throws IOException {
    List<String> coordinates =
        DEPENDENCIES
            .matcher(source)
            .results()
            .flatMap(line -> Stream.of(line.group(1).strip().split("[ ,]+", -1)))
            .toList();
    return coordinates.isEmpty()
        ? List.of()
        : List.of(
            new MavenLibraries(coordinates, cache.root())
                .classPath()
                .split(File.pathSeparator, -1));
  }

  private void compile(List<String> classPath, Path output) {
    ByteArrayOutputStream messages = new ByteArrayOutputStream();
    String[] arguments = {
      "-g",
      "-proc:none",
      "-nowarn",
      "-sourcepath",
      "",
      "-d",
      output.toString(),
      "-classpath",
      String.join(File.pathSeparator, classPath),
      path
    };
    if (ToolProvider.getSystemJavaCompiler().run(null, messages, messages, arguments) != 0) {
      throw new InvalidInputException(
          "the test does not compile:\n" + messages.toString(Charset.defaultCharset()).strip());
    }
  }

  private static List<String> classNames(Path classes) throws IOException {
    try (Stream<Path> files = Files.walk(classes)) {
      return files
          .map(file -> classes.relativize(file).toString())
          .filter(name -> name.endsWith(".class"))
          .map(name -> name.replaceFirst("\\.class$", "").replace(File.separatorChar, '.'))
          .sorted()
          .toList();
    }
  }

  private static ClassLoader loader(List<String> classPath, ClassLoader parent) throws IOException {
    List<URL> urls = new ArrayList<>();
    for (String entry : classPath) {
      urls.add(Path.of(entry).toUri().toURL());
    }
    return new URLClassLoader(LOADER, urls.toArray(URL[]::new), parent);
  }

  @Override
  public String toString() {
    return className.isEmpty() ? path : path + "!" + className + state;
  }
}
