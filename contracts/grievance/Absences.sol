// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {AccountId} from "./Accounts.sol";
import {IArbiterRegister} from "./IArbiterRegister.sol";
import {Panel, Seat, SeatState} from "./IGrievancePanels.sol";

/// @title Reports to the register an arbiter who neither recused nor revealed
library Absences {
    /// @dev INV-GRV-9. The missed deadline dates the absence. The time of this call cannot: a stranger can put it off by an appeal.
    /// Hearings can be added to a network of an earlier release, whose register takes a penalty for every seat.
    function penalise(
        IArbiterRegister register,
        Panel memory panel,
        Seat memory seat,
        uint256 penaltyAssets,
        AccountId payee
    ) internal {
        (bool countsAbsences, ) = address(register).staticcall(abi.encodeCall(IArbiterRegister.absenceSeconds, ()));
        if (countsAbsences) {
            uint40 missedAt = seat.state == SeatState.Seated ? panel.commitBy : panel.revealBy;
            register.penaliseAbsence(seat.arbiter, missedAt, penaltyAssets, AccountId.unwrap(payee));
        } else {
            register.penalise(seat.arbiter, penaltyAssets, AccountId.unwrap(payee));
        }
    }
}
