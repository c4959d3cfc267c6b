// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;

/**
 * What recorded SQLite files stand for. 0.4.0 stores the inode of a file with its identities, and takes a file with another inode for a
 * restored backup. An unpacked file has an arbitrary inode, so the stored one is replaced before today's classes open the file.
 */
enum SqliteOrigin {
    /** The files are those that the release has used, as after an upgrade. */
    UPGRADED_IN_PLACE,

    /** The files are copies, as after a restore. */
    COPIED;

    /** Prepares an unpacked file of spaces. */
    void applyTo(Path file) throws IOException, SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file + "?synchronous=off");
                PreparedStatement update = connection.prepareStatement("update crdt_identity set lineage = ?")) {
            update.setString(1, this == COPIED ? "another file" : lineageOf(file));
            update.executeUpdate();
        }
    }

    /** Returns what 0.4.0 would have stored for this file. */
    private static String lineageOf(Path file) throws IOException {
        boolean isUnix = file.getFileSystem().supportedFileAttributeViews().contains("unix");
        return Files.getAttribute(file, isUnix ? "unix:ino" : "creationTime").toString();
    }
}
