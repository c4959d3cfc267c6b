// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.memory;

/**
 * How spaces, endpoints and editors divide the heap.
 *
 * <pre>
 * share                     size                    counted by          when it is used up
 * loaded spaces             memory                  Cache               spaces are unloaded, and then loads wait
 *   their growth            memory / 2 more         LoadedSpaces        clients and editors cannot add to them
 * logs that are loaded      memory / 4              a Share             large loads wait
 * medium downloads          memory / 8              DownloadQueue       they wait
 * large downloads           memory * 3 / 8          DownloadQueue       they wait
 *   their sockets           half as much again      DownloadQueue       they wait
 * medium uploads            heap / 16               UploadShares        they wait
 * large uploads, snapshots  heap / 4                UploadShares        they wait
 *   one upload alone        heap * 3 / 4            UploadTurn          idle spaces make room; a larger one is refused
 * uploads that lack slices  heap * 3 / 20           PartialUploads      later ones are told to try again
 * one large snapshot        any                     a Share             large downloads are not encoded meanwhile
 * watches of clients        heap / 8                Hub                 clients with many spaces get no further ones
 * incomplete messages       heap / 4                Links               large messages are refused
 *   with another adapter    as for uploads          Requests            clients are told to try again later
 * updates of editors        editors' limit          a Share             large updates are refused
 * copies of documents       editors' limit / 2      a Share             large copies wait
 * </pre>
 *
 * <p>The application sets the memory and the editors' limit, and each is a quarter of the heap by default. The shares are separate, because work
 * in one of them may wait for another: a download may have to load its space. Small work never waits for a share. A single space, download or
 * copy may be larger than its share, and then runs alone. A space whose size is known only after it was decoded counts among the loaded spaces,
 * and the cache decodes one such space at a time.
 *
 * @param memory the bytes for the loaded spaces
 * @param largestUpload the bytes that one upload may need while it is checked and stored
 */
public record HeapBudget(long memory, long largestUpload) {

    /* A load has its log in the heap as it was read, unpacked and decoded. A snapshot has the log, a replica, a state and a check of that state. */
    private static final int COPIES_OF_A_LOG = 4;

    /** Returns the default of the memory for loaded spaces. */
    public static long defaultMemory() {
        return heap() / 4;
    }

    /** Returns the default of the bytes that one upload may need: all that the arriving messages leave. */
    public static long defaultLargestUpload() {
        return heap() - incompleteMessages();
    }

    /** Creates the shares of the uploads. */
    public UploadShares newUploads() {
        return new UploadShares(new Share(largestUpload / 12), new Share(largestUpload / 3));
    }

    /** Returns the bytes that the loaded spaces should not exceed while an upload needs some heap. */
    public long memoryBesideUpload(long uploadHeap) {
        long forBoth = largestUpload / 3 * 2;
        return Math.max(memory, forBoth) - Math.min(uploadHeap, forBoth);
    }

    /** Whether the loaded spaces take so much that their sizes have to be measured instead of estimated. */
    public boolean isShort(long loadedBytes) {
        return loadedBytes > memory / 2;
    }

    /** Whether the loaded spaces take so much that they should not grow. */
    public boolean isOverfull(long loadedBytes) {
        return loadedBytes - memory > memory / 2;
    }

    /** Creates the share of the logs that are being loaded, which is counted in their stored bytes. */
    public Share newLoads() {
        return new Share(memory / COPIES_OF_A_LOG);
    }

    /** Whether the snapshot of a log needs so much that no large download may be encoded at the same time. */
    public boolean isLargeSnapshot(long logBytes) {
        return logBytes > memory / COPIES_OF_A_LOG;
    }

    /**
     * Creates the share for encoding large spaces. A large snapshot takes all of it. A large download takes only one byte, since the share of
     * the downloads limits their number.
     */
    public Share newLargeEncodings() {
        return new Share(Long.MAX_VALUE);
    }

    /** Returns the bytes for the medium downloads of an endpoint, given the bytes that may wait for one connection. */
    public long mediumDownloads(long bytesOfAConnection) {
        return Math.max(bytesOfAConnection, memory / 2) / 4;
    }

    /** Returns the bytes for the large downloads of an endpoint, given the bytes that may wait for one connection. */
    public long largeDownloads(long bytesOfAConnection) {
        return 3 * mediumDownloads(bytesOfAConnection);
    }

    /** Returns the bytes that the sockets may have queued for downloads with some share. */
    public static long socketsOf(long downloadBytes) {
        return downloadBytes / 2;
    }

    /** Returns the bytes with which an endpoint keeps track of the spaces of its clients. */
    public static long watches() {
        return heap() / 8;
    }

    /** Returns the bytes for the large messages of an endpoint that have arrived in part, or are not handled yet. */
    public static long incompleteMessages() {
        return heap() / 4;
    }

    /** Returns the default of the editors' limit. */
    public static long defaultEditorsLimit() {
        return heap() / 4;
    }

    /** Creates the share of the updates of editors that are being decoded and applied. */
    public static Share newEditorUpdates(long editorsLimit) {
        return new Share(editorsLimit);
    }

    /** Creates the share of the copies of stored documents that the application is reading. */
    public static Share newDocumentCopies(long editorsLimit) {
        return new Share(editorsLimit / 2);
    }

    private static long heap() {
        return Runtime.getRuntime().maxMemory();
    }
}
