# The tools get only some packages of Android, whose classes name others. AndroidApiTest checks which of them the library uses.
-dontwarn android.**
