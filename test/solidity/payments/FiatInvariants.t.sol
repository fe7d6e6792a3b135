// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {Test} from "@chainlink/contracts/src/v0.8/vendor/forge-std/src/Test.sol";

import {IEvidenceRegistry} from "../../../contracts/evidence/IEvidenceRegistry.sol";
import {FiatOrders} from "../../../contracts/payments/FiatOrders.sol";
import {TestCommonsInflow} from "../../mocks/TestCommonsInflow.sol";
import {TestStablecoin} from "../../mocks/TestStablecoin.sol";
import {FiatHandler} from "./FiatHandler.t.sol";

contract FiatInvariants is Test {
    FiatHandler internal handler;
    FiatOrders internal orders;
    TestStablecoin internal token;

    function setUp() public {
        vm.warp(1_750_000_000);
        handler = new FiatHandler();
        token = new TestStablecoin("Test Dollar", "TUSD", 6);
        orders = new FiatOrders(IEvidenceRegistry(address(handler)), new TestCommonsInflow());
        handler.begin(orders, token);
        handler.fund(1e12);
        handler.deposit(1e12);
        targetContract(address(handler));
        bytes4[] memory actions = new bytes4[](13);
        actions[0] = handler.warp.selector;
        actions[1] = handler.fund.selector;
        actions[2] = handler.deposit.selector;
        actions[3] = handler.withdraw.selector;
        actions[4] = handler.open.selector;
        actions[5] = handler.markSent.selector;
        actions[6] = handler.report.selector;
        actions[7] = handler.giveBack.selector;
        actions[8] = handler.answer.selector;
        actions[9] = handler.releaseBond.selector;
        actions[10] = handler.takeBond.selector;
        actions[11] = handler.repay.selector;
        actions[12] = handler.withdrawAll.selector;
        targetSelector(FuzzSelector(address(handler), actions));
    }

    /// @dev Invariants that nothing ever happens under would hold as well.
    function test_theHandlerGetsEverywhere() public {
        for (uint256 i = 0; i < 1_500; ++i) {
            uint256 seed = uint256(keccak256(abi.encode(i)));
            uint256 action = (seed >> 200) % 16;
            if (action < 3) handler.warp(seed);
            else if (action == 3) handler.fund(seed);
            else if (action == 4) handler.deposit(seed);
            else if (action == 5) handler.withdraw(seed);
            else if (action == 6) handler.open(seed);
            else if (action < 10) handler.markSent(seed);
            else if (action == 10) handler.report(seed);
            else if (action == 11) handler.giveBack(seed);
            else if (action < 14) handler.answer(seed);
            else if (action == 14) handler.releaseBond(seed);
            else handler.takeBond(seed);
        }
        assertEq(handler.broken(), "");
        assertTrue(handler.agrees());
        assertGt(handler.calls("sent"), 20);
        assertGt(handler.calls("paid"), 5);
        assertGt(handler.calls("returned"), 5);
        assertGt(handler.calls("released"), 0);
        assertGt(handler.calls("lost"), 0);
    }

    function test_FIAT_11_theHandlerReachesADebt() public {
        handler.open(1e11);
        handler.markSent(0);
        handler.answer(1);
        handler.warp(50 days);
        handler.warp(50 days);
        handler.releaseBond(0);
        handler.withdrawAll();
        handler.answer(0);
        handler.deposit(4e10);
        handler.withdraw(1);
        handler.repay(0);
        assertEq(handler.debt(), 6e10);
        invariant_all();
    }

    function invariant_all() public view {
        check_FIAT_1_escrowIsWhatWasOpenedAndNeitherReleasedNorReturned();
        check_FIAT_2_anOrderPaysOnce();
        check_FIAT_3_nothingElseIsBroken();
    }

    function check_FIAT_1_escrowIsWhatWasOpenedAndNeitherReleasedNorReturned() internal view {
        uint256 escrow = handler.opened() - handler.released() - handler.returned();
        uint256 others = handler.owed() + handler.bonds() + handler.balance() + handler.lost();
        assertEq(token.balanceOf(address(orders)), escrow + others);
        assertEq(orders.balanceOf(token, address(handler)), handler.balance());
        assertEq(orders.debtOf(token, address(handler)), handler.debt());
        assertEq(orders.balanceOf(token, address(orders.commons())), handler.lost());
    }

    function check_FIAT_2_anOrderPaysOnce() internal view {
        assertTrue(handler.agrees());
    }

    /// @dev The handler names what must never be: INV-FIAT-3 and 4.
    function check_FIAT_3_nothingElseIsBroken() internal view {
        assertEq(handler.broken(), "");
    }
}
