# The entry points, which Gradle finds in the manifest of a real app.
-keep class com.example.trip.Main { public static void main(java.lang.String[]); }
-keep class com.example.trip.ShrunkMain { public static void main(java.lang.String[]); }

# What the page "Android" tells an app to write. The jars have the rules of the libraries, which keep the records.
-keep class com.example.trip.model.** { *; }
-keep class com.example.trip.Model$Urgency { *; }
-keep class com.example.trip.Model$Range { *; }
-keep class com.example.trip.Model
