// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.platform;

/** Tells which virtual machine runs this code. */
public final class VirtualMachine {

    /* Looking for single classes would mislead: D8 adds empty stand-ins for some that a device lacks. */
    private static final boolean IS_ANDROID = "Dalvik".equals(System.getProperty("java.vm.name"));

    private VirtualMachine() {}

    /** Returns whether this is the runtime of Android, at any API level. */
    public static boolean isAndroid() {
        return IS_ANDROID;
    }
}
