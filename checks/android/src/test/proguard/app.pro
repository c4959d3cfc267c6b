# What an app writes itself. The jars have the rules of the libraries, which keep the records.
-keep class com.example.trip.Main { public static void main(java.lang.String[]); }
-keep class com.example.trip.Model$Urgency { *; }
-keep class com.example.trip.Model$Range { *; }
-keep class com.example.trip.Model
