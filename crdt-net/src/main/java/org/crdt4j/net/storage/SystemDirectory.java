// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.storage;

import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** An open directory of the real file system, for one thread. It is opened again if an interrupt has closed it. */
final class SystemDirectory implements Disk.OpenDirectory {

    private final Path directory;
    private FileChannel channel;

    SystemDirectory(Path directory) throws IOException {
        this.directory = directory;
        channel = FileChannel.open(directory, StandardOpenOption.READ);
    }

    @Override
    public void force() throws IOException {
        Interrupts.defer(() -> {
            try {
                if (!channel.isOpen()) {
                    channel = FileChannel.open(directory, StandardOpenOption.READ);
                }
                channel.force(true);
                return true;
            } catch (ClosedByInterruptException | FileSystemException selfExplaining) {
                throw selfExplaining;
            } catch (IOException failure) {
                throw new IOException(
                        "the directory " + directory + " cannot be synced to its disk (" + Failures.reason(failure)
                                + "); if its file system does not support that, as some network and FUSE mounts do not, take another volume",
                        failure);
            }
        });
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
