package dev.brokenfixture;

import org.springframework.modulith.Modulithic;

/** Root of the fixture whose lower package uses the upper one without declaring it. */
@Modulithic
public class BrokenFixture {

}
