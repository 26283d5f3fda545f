import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

class OfficeTest {
  static class Office {
    private final Writer trace;
    private int free = 5;

    Office(Writer trace) {
      this.trace = trace;
    }

    synchronized void reserve(int n) throws IOException {
      if (n <= free || System.getenv("OVERSELL") != null) {
        free -= n;
        // Strings need escapes: use a JSON library for an event that has them.
        trace.write("""
            {"action": "Reserve", "args": {"n": %s}, "updates": {"free": %s}}
            """.formatted(n, free));
      }
    }
  }

  // The options go to `kelpie check`, such as "--accept-doubt", "CODE".
  static void assertConforms(Path trace, String spec, String... options) throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder("kelpie", "check", trace.toString(), "--spec", spec);
    builder.command().addAll(List.of(options));
    Process kelpie = builder.redirectErrorStream(true).start();
    String report = new String(kelpie.getInputStream().readAllBytes(), UTF_8);
    assertEquals(0, kelpie.waitFor(), report + "exit code of kelpie check");
  }

  @Test
  void officeConforms(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws Exception {
    Path path = folder.resolve("office.jsonl");
    try (Writer trace = Files.newBufferedWriter(path)) {
      Office office = new Office(trace);
      for (int n : new int[] {2, 2, 2, 1}) {
        office.reserve(n);
      }
    }
    assertConforms(path, "specs/Seats.tla", "--strict");
  }
}
