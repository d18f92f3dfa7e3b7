package stormlab.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.apache.storm.utils.Utils;
import org.junit.jupiter.api.Test;

class ScenarioTest {
    private final Scenario scenario = new Scenario(Utils.parseJson(("{'ownClasses':[],'pauses':[3],"
                    + "'faults':[null,{'kind':'loss','component':'count','taskIndex':1,'tuple':0}]}")
            .replace('\'', '"')));

    @Test
    void findsAFaultOnlyForItsTaskAndCounter() {
        assertEquals(1, scenario.findFault("count", 1, "tuple", 0));
        assertEquals(Scenario.NO_FAULT, scenario.findFault("count", 0, "tuple", 0));
        assertEquals(Scenario.NO_FAULT, scenario.findFault("count", 1, "step", 0));
    }

    @Test
    void hasNoPauseAfterTheLast() {
        assertEquals(3, scenario.getNextPause());
        scenario.endPause();
        assertEquals(Integer.MAX_VALUE, scenario.getNextPause());
    }
}
