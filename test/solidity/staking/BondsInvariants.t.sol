// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {Test} from "@chainlink/contracts/src/v0.8/vendor/forge-std/src/Test.sol";
import {AccessManager} from "@openzeppelin/contracts/access/manager/AccessManager.sol";

import {EvidenceRegistry} from "../../../contracts/evidence/EvidenceRegistry.sol";
import {BondSettings, OperatorBonds} from "../../../contracts/staking/OperatorBonds.sol";
import {TestCommonsInflow} from "../../mocks/TestCommonsInflow.sol";
import {TestLosses} from "../../mocks/TestLosses.sol";
import {TestStablecoin} from "../../mocks/TestStablecoin.sol";
import {BondsHandler} from "./BondsHandler.t.sol";

contract BondsInvariants is Test {
    EvidenceRegistry private registry;
    OperatorBonds private bonds;
    TestStablecoin private token;
    BondsHandler private handler;

    function setUp() public {
        vm.warp(1_500_000_000);
        AccessManager authority = new AccessManager(address(this));
        registry = new EvidenceRegistry(address(authority), 2 days);
        token = new TestStablecoin("Test Dollar", "TUSD", 6);
        TestLosses losses = new TestLosses(address(token));
        BondSettings memory settings = BondSettings(token, 1_000_003, 100_000, 30 days);
        bonds = new OperatorBonds(address(authority), registry, settings, new TestCommonsInflow(), losses);
        handler = new BondsHandler(bonds, registry, token, losses);
        bytes4[] memory its = new bytes4[](3);
        (its[0], its[1]) = (registry.announceConfiguration.selector, registry.setClosed.selector);
        its[2] = registry.voidMisstated.selector;
        authority.setTargetFunctionRole(address(registry), its, 1);
        authority.grantRole(1, address(bonds), 0);
        bytes4[] memory announcing = new bytes4[](1);
        announcing[0] = bonds.announce.selector;
        authority.setTargetFunctionRole(address(bonds), announcing, 2);
        authority.grantRole(2, address(handler), 0);
        handler.announce(1);
        vm.warp(block.timestamp + 12 days);
        targetContract(address(handler));
        bytes4[] memory actions = new bytes4[](9);
        actions[0] = handler.warp.selector;
        actions[1] = handler.announce.selector;
        actions[2] = handler.postAgain.selector;
        actions[3] = handler.notice.selector;
        actions[4] = handler.withdraw.selector;
        actions[5] = handler.lie.selector;
        actions[6] = handler.reportLoss.selector;
        actions[7] = handler.divide.selector;
        actions[8] = handler.compensate.selector;
        targetSelector(FuzzSelector(address(handler), actions));
    }

    /// @dev Invariants that nothing ever happens under would hold as well. At the end everything can be taken out, to the last unit.
    function test_theHandlerGetsEverywhere_andNothingStaysBehind() public {
        for (uint256 i = 0; i < 500; ++i) {
            uint256 seed = uint256(keccak256(abi.encode(i)));
            uint256 action = (seed >> 200) % 16;
            if (action < 3) handler.warp(seed);
            else if (action == 3) handler.announce(seed);
            else if (action < 6) handler.postAgain(seed);
            else if (action == 6) handler.notice(seed);
            else if (action < 9) handler.withdraw(seed);
            else if (action < 12) handler.lie(seed);
            else if (action < 14) handler.reportLoss(seed);
            else if (action == 14) handler.divide(seed);
            else handler.compensate(seed);
        }
        assertEq(handler.broken(), "");
        assertGt(handler.slashed(), 20);
        assertGt(handler.covers(), 10);
        assertGt(handler.calls("returned"), 5);
        handler.drain();
        assertEq(handler.broken(), "");
        assertGt(handler.calls("divided"), 3);
        assertGt(handler.calls("compensated"), 10);
        assertEq(token.balanceOf(address(bonds)), handler.live() * handler.size(), "only live bonds are left");
    }

    function invariant_all() public view {
        check_ST_1_itHoldsLiveBondsAndWhatIsNotPaidYet();
        check_ST_2_eachSignerPaysOnceAndNobodyElse();
        check_ST_6_tooFewBondsStopTheCommittee();
        check_ST_3_nothingElseIsBroken();
    }

    function check_ST_1_itHoldsLiveBondsAndWhatIsNotPaidYet() internal view {
        uint256 lost = handler.slashed() * (handler.size() - handler.reward());
        assertEq(token.balanceOf(address(bonds)), handler.live() * handler.size() + lost - handler.paidOut());
    }

    function check_ST_2_eachSignerPaysOnceAndNobodyElse() internal view {
        assertTrue(handler.agrees());
    }

    function check_ST_6_tooFewBondsStopTheCommittee() internal view {
        if (handler.missing() > 1) assertGt(registry.pausedUntil(), block.timestamp);
        else assertLe(registry.pausedUntil(), block.timestamp);
    }

    /// @dev The handler names what must never be: INV-ST-3, 4, 5, 7, 8, 9, 10, 11 and 12.
    function check_ST_3_nothingElseIsBroken() internal view {
        assertEq(handler.broken(), "");
    }
}
