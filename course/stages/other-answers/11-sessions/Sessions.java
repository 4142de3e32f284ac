package mylog.broker;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import proglog.course.broker.Machine;

/// Repeats its last response to a client's retry, and ignores that client's older requests.
abstract class Sessions implements Machine {

    record Call(String client, int number, String verb, List<Object> words) {
        @SuppressWarnings("unchecked") // the verb decides the types
        <T> T at(int place) {
            return (T) words.get(place);
        }
    }

    private final Map<String, Integer> numbers = new HashMap<>();
    private final Map<String, Object> responses = new HashMap<>();

    abstract Object serve(Call call, long now);

    @Override
    public Object apply(Object request, long now) {
        Call call = (Call) request;
        if (call.number() > numbers.getOrDefault(call.client(), 0)) {
            numbers.put(call.client(), call.number());
            responses.put(call.client(), serve(call, now));
        }
        return responses.get(call.client());
    }
}
