# Records and Kotlin data classes are stored by the names, types and annotations of their components.
-keepattributes Signature,*Annotation*,MethodParameters,InnerClasses,EnclosingMethod

# The records of the application keep their components. Nothing shows that a record has lost all of them.
# Those that seem unused stay too: R8 would remove a record that is only a type argument, and turn Optional<Author> into Optional<Object>.
-keep class !org.crdt4j.**,** extends java.lang.Record {
    !static <fields>;
    <init>(...);
    public !static *** *();
}

# The application keeps the data classes that it stores: -keep class com.example.model.** { *; }
-keep class kotlin.Metadata { *; }
-dontwarn kotlin.Metadata

-keep @interface org.crdt4j.document.* { *; }
-keep enum org.crdt4j.document.Kind { *; }
-keep enum org.crdt4j.document.MapKind { *; }

# These two show at run time that this file was applied.
-keep @interface org.crdt4j.internal.Shrinking$Kept
-keep class org.crdt4j.internal.Shrinking$Probe
