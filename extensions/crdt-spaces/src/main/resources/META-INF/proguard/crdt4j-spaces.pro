# Rules for R8 and ProGuard, which read them from this jar.

# A client on Android has a network of its own.
-dontwarn java.net.http.**

# These libraries are optional.
-dontwarn jakarta.servlet.**
-dontwarn jakarta.websocket.**
