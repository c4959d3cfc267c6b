// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.serve;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.crdt4j.examples.console.UsageException;

/** A URL of the application that an option names. It may hold a secret, so no message repeats it. Redirects are not followed. Thread-safe. */
final class ApplicationUrl {

    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(PATIENCE)
            .build();
    private final Set<Runnable> cancellations = ConcurrentHashMap.newKeySet();
    private final String option;
    private final URI uri;

    private ApplicationUrl(String option, URI uri) {
        this.option = option;
        this.uri = uri;
    }

    static ApplicationUrl of(String option, String url) throws UsageException {
        try {
            URI uri = HttpRequest.newBuilder(URI.create(url)).build().uri();
            if (uri.getRawFragment() == null) {
                return new ApplicationUrl(option, uri);
            }
        } catch (IllegalArgumentException invalid) {
            // refused below, without the URL
        }
        throw new UsageException(
                option + " takes a URL such as https://app.example.com/editors/" + option.substring(2));
    }

    URI uri() {
        return uri;
    }

    /** Sends a request, and throws unless the whole answer comes in time. The timeout of a request would not cover its body. */
    HttpResponse<byte[]> send(HttpRequest request) {
        CompletableFuture<HttpResponse<byte[]>> answer =
                http.sendAsync(request, HttpResponse.BodyHandlers.ofByteArray());
        Runnable cancellation = () -> answer.cancel(true);
        cancellations.add(cancellation);
        try {
            return answer.copy()
                    .orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS)
                    .join();
        } catch (CompletionException failure) {
            cancellation.run();
            throw new IllegalStateException("the URL of " + option + " does not answer", failure.getCause());
        } finally {
            cancellations.remove(cancellation);
        }
    }

    /** Returns the failure for an answer with a status that its caller cannot use. */
    IllegalStateException unexpected(HttpResponse<?> answer) {
        return new IllegalStateException("the URL of " + option + " answers with status " + answer.statusCode());
    }

    /** Lets the requests fail that wait for an answer now. */
    void cancel() {
        cancellations.forEach(Runnable::run);
    }
}
