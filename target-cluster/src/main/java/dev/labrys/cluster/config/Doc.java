package dev.labrys.cluster.config;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Makes a component of a record a field of a YAML file, which [RecordBinder] reads.
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Doc {
  /// Returns the description for the reference, in Markdown.
  String value();

  /// Returns the name in files, if it is not that of the component in kebab case.
  String key() default "";
}
