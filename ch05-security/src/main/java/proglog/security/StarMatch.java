package proglog.security;

import com.googlecode.aviator.runtime.function.FunctionUtils;
import com.googlecode.aviator.runtime.type.AviatorBoolean;
import com.googlecode.aviator.runtime.type.AviatorObject;
import java.util.Map;
import org.casbin.jcasbin.util.function.CustomFunction;

/// The function `keyMatch` of a model: each `*` in a pattern stands for any text, and every other
/// character for itself.
///
/// It replaces Casbin's function of that name, which ignores all that follows the first star, so
/// that `logs/*-public` would match every log.
final class StarMatch extends CustomFunction {

    static final String NAME = "keyMatch";

    @Override
    public String getName() {
        return NAME;
    }

    @Override
    public AviatorObject call(
            Map<String, Object> names, AviatorObject text, AviatorObject pattern) {
        return AviatorBoolean.valueOf(
                matches(
                        FunctionUtils.getStringValue(text, names),
                        FunctionUtils.getStringValue(pattern, names)));
    }

    // The earliest place of each part leaves most room for the rest, so nothing is tried twice.
    private static boolean matches(String text, String pattern) {
        String[] parts = pattern.split("\\*", -1);
        if (parts.length == 1) {
            return text.equals(pattern);
        }
        int at = parts[0].length();
        for (int i = 1; i < parts.length - 1; i++) {
            int found = text.indexOf(parts[i], at);
            if (found < 0) {
                return false;
            }
            at = found + parts[i].length();
        }
        String last = parts[parts.length - 1];
        return text.startsWith(parts[0])
                && text.endsWith(last)
                && at + last.length() <= text.length();
    }
}
