# Rules for R8 and ProGuard, which read them from this jar. Those for records are in crdt4j-records.pro.

# The library finds this field by its name.
-keepclassmembers class org.crdt4j.replica.store.ObjectLock { volatile int state; }

# EnumSet and EnumMap call this method by reflection.
-keepclassmembers enum org.crdt4j.** { public static **[] values(); }

# The application keeps the plain classes and enums that it stores: -keep class com.example.model.** { *; }
# This annotation changes the stored form of a field, so it must not get lost.
-keep @interface com.esotericsoftware.kryo.kryo5.serializers.FieldSerializer$Bind { *; }
-keepclassmembers class * { @com.esotericsoftware.kryo.kryo5.serializers.FieldSerializer$Bind <fields>; }

# A shrunk application has no closed modules. Without this rule it would contain all of Kryo, which is asked for the fields of their classes.
-assumevalues class org.crdt4j.platform.Reflection { public static boolean isInaccessible(java.lang.RuntimeException) return false; }

# Messages and logs name these classes.
-keepnames class org.crdt4j.** extends java.lang.Throwable

# Only code that Android does not run uses these.
-dontwarn java.lang.ClassValue
-dontwarn java.lang.System$Logger*
-dontwarn java.lang.invoke.MethodHandle
-dontwarn java.lang.invoke.VarHandle*
-dontwarn java.time.InstantSource
-dontwarn java.util.random.RandomGenerator
-dontwarn java.util.zip.CRC32C
-dontwarn com.esotericsoftware.kryo.kryo5.**

# These libraries are optional.
-dontwarn com.dynatrace.hash4j.**
-dontwarn com.esotericsoftware.kryo.**
-dontwarn com.fasterxml.jackson.annotation.**
-dontwarn com.google.errorprone.annotations.**
-dontwarn org.jspecify.annotations.**
