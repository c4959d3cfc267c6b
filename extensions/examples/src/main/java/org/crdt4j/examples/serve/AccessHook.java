// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.serve;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.crdt4j.examples.console.UsageException;
import org.crdt4j.yjs.endpoint.YGrant;
import org.crdt4j.yjs.endpoint.YRequest;

/**
 * Asks the application who may open a document, with the credentials where its security filters expect them. Only a clear answer grants
 * or refuses. Anything else throws, so that the browser tries again.
 */
final class AccessHook implements Function<YRequest, YGrant> {

    /* The web server has limited the length of cookies, but a token may come in a message. */
    private static final Pattern COOKIE = Pattern.compile("[ -~]*");
    private static final Pattern TOKEN = Pattern.compile("[ -~]{0,16384}");

    /* A redirect leads to a page for logging in. */
    private static final Set<Integer> REFUSALS = Set.of(302, 303, 401, 403, 404);

    private final ApplicationUrl url;
    private final ObjectMapper json = new ObjectMapper();
    private final String start;
    private final boolean passesCookies;

    private AccessHook(ApplicationUrl url, boolean passesCookies) {
        this.url = url;
        this.start = url.uri() + (url.uri().getRawQuery() == null ? "?" : "&") + "document=";
        this.passesCookies = passesCookies;
    }

    static AccessHook at(String url, boolean passesCookies) throws UsageException {
        return new AccessHook(ApplicationUrl.of("--access", url), passesCookies);
    }

    @Override
    public YGrant apply(YRequest request) {
        if (!TOKEN.matcher(request.token()).matches()) {
            return YGrant.none("a token has at most 16,384 characters, all of them printable ASCII");
        }
        String document =
                URLEncoder.encode(request.document(), StandardCharsets.UTF_8).replace("+", "%20");
        HttpRequest.Builder question =
                HttpRequest.newBuilder(URI.create(start + document)).header("Accept", "application/json");
        if (!request.token().isEmpty()) {
            question.header("Authorization", "Bearer " + request.token());
        }
        request.handshake()
                .header("Cookie")
                .map(AccessHook::printableCookies)
                .filter(cookies -> passesCookies && !cookies.isEmpty())
                .ifPresent(cookies -> question.header("Cookie", cookies));
        HttpResponse<byte[]> answer = url.send(question.build());
        if (REFUSALS.contains(answer.statusCode())) {
            return YGrant.none();
        }
        if (answer.statusCode() != 200) {
            throw url.unexpected(answer);
        }
        return grant(new String(answer.body(), StandardCharsets.UTF_8));
    }

    /* One cookie that cannot be sent, such as a name with an accent, must not cost the user the session. */
    private static String printableCookies(String cookies) {
        return Arrays.stream(cookies.split(";", -1))
                .filter(cookie -> COOKIE.matcher(cookie).matches())
                .collect(Collectors.joining(";"))
                .strip();
    }

    private YGrant grant(String body) {
        JsonNode answer;
        try {
            answer = json.readTree(body);
        } catch (JsonProcessingException invalid) {
            throw unclear();
        }
        JsonNode user = answer.path("user");
        JsonNode seconds = answer.path("seconds");
        String access = answer.path("access").asText();
        if (access.equals("none")) {
            JsonNode reason = answer.path("reason");
            return reason.isTextual() ? YGrant.none(reason.asText()) : YGrant.none();
        }
        boolean ends = seconds.isNumber() && seconds.canConvertToLong();
        if (!Set.of("write", "read").contains(access) || !user.isTextual() || (answer.hasNonNull("seconds") && !ends)) {
            throw unclear();
        }
        YGrant grant = access.equals("write") ? YGrant.write(user.asText()) : YGrant.read(user.asText());
        return ends ? grant.validFor(Duration.ofSeconds(seconds.asLong())) : grant;
    }

    private static IllegalStateException unclear() {
        return new IllegalStateException(
                "the URL of --access has to answer like {\"user\": \"ann\", \"access\": \"write\", \"seconds\": 900}");
    }
}
