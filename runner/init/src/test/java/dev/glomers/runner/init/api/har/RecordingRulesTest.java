package dev.glomers.runner.init.api.har;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.init.api.Login;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What init concludes from recordings, which the rows give as a {@link RecordingSketch}. */
class RecordingRulesTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            POST /sessions u=a&password=p                                | 0
            POST /sessions title=a                                       | -1
            POST /sign-in code=a                                         | 0
            POST /token secret=a 200 {"token":"t"}                       | 0
            POST /token - 200 {"token":"t"} >Authorization:Basic+YTpi    | 0
            POST /token secret=a                                         | -1
            POST /token title=a 200 {"token":"t"}                        | -1
            POST /zork u=a&password=p                                    | -1
            POST /zork u=a&password=p 200 - <Set-Cookie:s=1              | 0
            POST /auth/zork u=a&password=p                               | 0
            POST /notes; POST /auth/zork u=a&password=p                  | -1
            POST /notes; POST /zork u=a&password=p 200 {"token":"t"}     | 1
            POST /login u=a&password=p; POST /login u=a&password=q; POST /notes | 1
            POST /login; POST /auth u=a&password=p                       | 1
            POST /zork u=a&password=p 200 secret-1; POST /notes - 200 - >X-Key:secret-1 | 0
            """)
    void aLoginHasItsNameOrStartsASession(String recording, int index) throws IOException {
        assertEquals(index, Account.in(read(recording)).loginIndex());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            POST /join u=a&password=p; POST /login u=a&password=p        | 0
            POST /join u=a&password=q; POST /login u=a&password=p        | -1
            POST /join u=b&password=p; POST /login u=a&password=p        | -1
            POST /login u=a&password=p; POST /join u=a&password=p        | -1
            POST /register u=a&password=p                                | 0
            POST /join u=a&password=p 200 secret-1; POST /notes - 200 - >X-Key:secret-1 | -1
            POST /join u=a&password=p 200 secret-1; POST /notes - 200 - >X-Key:secret-1; POST /login | 0
            """)
    void aRegistrationHasTheCredentialsOfTheLogin(String recording, int index) throws IOException {
        assertEquals(
                index,
                Account.in(read(recording)).registration().map(Exchange::index).orElse(-1));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /users | Cookie:s=      | true
            /users | Authorization: | false
            /staff | Cookie:s=      | false
            """)
    void aRegistrationInAnotherSessionNeedsItsUsualPathAndNoToken(String path, String header, boolean expected)
            throws IOException {
        List<Exchange> exchanges = read(String.join(
                "; ",
                "POST /login u=boss&password=q 200 secret-1",
                "POST " + path + " u=a&password=p 200 - >" + header + "secret-1",
                "POST /login u=a&password=p 200 secret-2",
                "POST /notes - 200 - >X-Key:secret-2",
                "POST /pins - 200 - >X-Key:secret-2"));

        assertEquals(expected, Account.in(exchanges).registration().isPresent());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            GET /notes/7/delete - 302 - <Location:/notes     | true
            GET /notes/7/delete                              | false
            GET /notes/7 - 302 - <Location:/notes/7/         | false
            GET /notes?drop=7 - 302 - <Location:/notes       | true
            GET /notes/7 - 302 - <Location:/login            | false
            GET /cart/clear - 303 - <Location:/a >Referer:/a | true
            GET /cart/clear - 303 - <Location:/a >Referer:/b | false
            GET /home - 303 - <Location:/a >Referer:/a       | false
            """)
    void aLinkThatRedirectsMayAct(String recording, boolean acts) throws IOException {
        assertEquals(acts, !read(recording).get(0).isRead());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            GET /notes.html                                | true
            PUT /a.png                                     | true
            GET /a.png                                     | false
            GET /a - 200 - <Content-Type:image/png         | false
            GET /a - 200 - <Content-Type:text/event-stream | false
            GET /a - 101                                   | false
            HEAD /notes                                    | false
            POST /socket.io/                               | false
            """)
    void assetsAndEventsAreNoData(String recording, boolean isData) throws IOException {
        assertEquals(isData, Traffic.isAboutData(read(recording).get(0)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            GET //a.test/ - 200 <p>; POST //api.a.test/x; POST //b.test/x; POST //b.test/y | [1]
            GET //a.test/ - 200 <p>; POST //c.test/x; POST //b.test/x; GET //b.test/x - 200 {} | [2, 3]
            GET //localhost:1/ - 200 <p>; POST //localhost:2/x; GET //127.0.0.1:3/x | [1, 2]
            """)
    void theApplicationIsTheHostThatGetsTheWrites(String recording, String indices) throws IOException {
        assertEquals(
                indices,
                Traffic.ofApplication(read(recording)).stream()
                        .map(Exchange::index)
                        .toList()
                        .toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            GET /notes/7.json                                 | GET /notes/{id}.json
            GET /notes/ORD-7                                  | GET /notes/{id}
            GET /api/2/notes                                  | GET /api/2/notes
            GET /notes/milk                                   | GET /notes/milk
            POST /notes name=milk; GET /notes/milk            | GET /notes/{name}
            POST /notes name=new; GET /notes/new              | GET /notes/new
            POST /notes name=notes; GET /notes                | GET /notes
            POST /notes - 200 {"slug":"milk"}; GET /n/milk    | GET /n/{slug}
            GET /notes - 200 {"slug":"milk"}; GET /notes/milk | GET /notes/{slug}
            GET /notes - 200 {"slug":"milk"}; GET /pins/milk  | GET /pins/milk
            POST /notes action=close                          | POST /notes close
            POST /notes id=7; POST /notes id=0                | POST /notes without-id
            """)
    void aSegmentIsAnIdByItsLooksOrItsOrigin(String recording, String last) throws IOException {
        List<Exchange> exchanges = read(recording);
        Routes routes = new Routes(new Description(List.of(), ""), new Credentials(exchanges, Account.in(exchanges)));
        List<Call> calls = exchanges.stream().map(routes::call).toList();

        assertEquals(last, calls.get(calls.size() - 1).operation());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            sesskey           | true
            user[pwd]         | true
            cardNumber        | true
            api_key           | true
            project_key       | false
            idempotency_token | false
            """)
    void aNameMarksACredential(String name, boolean isCredential) {
        assertEquals(isCredential, Names.isCredential(name));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            secret-1                 | X-Key        | {regex=
            - <X-Issued:secret-1     | X-Key        | $headers.X-Issued
            - <Set-Cookie:a=secret-1 | X-Key        | $cookies.a.from-url
            -                        | X-XSRF-Token | $cookies.XSRF-TOKEN.from-url
            -                        | X-CSRF-Token | $cookies.csrf_token
            -                        | X-My-Csrf    | $cookies.My-Csrf
            """)
    void aTokenComesFromTheLoginOrFromItsUsualCookie(String response, String header, String capture)
            throws IOException {
        String recording =
                "POST /login u=a&password=p 200 %s; POST /notes - 200 - >%s:secret-1".formatted(response, header);
        Path file = RecordingSketch.write(recording, directory.resolve("table.har"));
        Login login = Recording.read(List.of(file))
                .api(Optional.empty(), (method, path) -> new Recording.Answer(404, false))
                .login();

        assertTrue(login.requests().toString().contains(capture), login.toString());
    }

    private List<Exchange> read(String recording) throws IOException {
        return new HarFile().read(RecordingSketch.write(recording, directory.resolve("table.har")));
    }
}
