package dev.glomers.runner.report.answer;

import java.util.List;
import java.util.Optional;

/**
 * What the limits of a case leave of its compared axis: the value to choose, or the range in which they hold.
 *
 * @param sentence {@code Choose flush-interval 350ms.}
 * @param details the reasons; may be empty
 * @param map the answer for each setting, if that differs
 * @param exists whether any value meets the limits in any setting
 * @param undecided the configurations whose further repeats could change the answer
 */
public record Choice(
        String sentence, String details, Optional<AnswerTable> map, boolean exists, List<Alternative> undecided) {}
