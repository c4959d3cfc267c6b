# The part of the app that is written in Kotlin, with the rule of the manual.
-keep class com.example.trip.KotlinMain { public static void main(java.lang.String[]); }
-keep class com.example.trip.model.** { *; }
