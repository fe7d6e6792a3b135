// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {ActionClass} from "./IActionClasses.sol";
import {Choice, SeatId} from "./INexusValidationModule.sol";

/// @notice A decision, in one word: unused 5 | withdrawals 35 | latestYesAt 40 | openedEpoch 32 | quorumAt 40 | openedAt 40 | status 8 |
/// openedBy 8 | class 8 | and five bitmaps of seats of 8 bits each, in the order of Choice, yes in the lowest. Withdrawals: how often each seat
/// has withdrawn what it signed, in 5 bits.
type DecisionWord is uint256;

using DecisionWordLib for DecisionWord global;

/// @dev The stored status of a decision; the rest of its state follows from the time.
enum DecisionStatus {
    None,
    Open,
    Executed,
    Killed
}

library DecisionWordLib {
    uint256 private constant CLASS = 40;
    uint256 private constant OPENED_BY = 48;
    uint256 private constant STATUS = 56;
    uint256 private constant OPENED_AT = 64;
    uint256 private constant QUORUM_AT = 104;
    uint256 private constant OPENED_EPOCH = 144;
    uint256 private constant LATEST_YES_AT = 176;
    uint256 private constant WITHDRAWALS = 216;
    uint256 private constant WITHDRAWAL_BITS = 5;

    /// @dev How often a seat can withdraw what it signed for one decision.
    uint256 internal constant MOST_WITHDRAWALS = 31;

    /// @param before what seats have withdrawn before the decision was opened
    function pack(
        ActionClass class,
        SeatId by,
        uint256 time,
        uint256 epoch,
        DecisionWord before
    ) internal pure returns (DecisionWord) {
        return
            DecisionWord.wrap(
                (uint256(class) << CLASS) |
                    (uint256(SeatId.unwrap(by)) << OPENED_BY) |
                    (uint256(DecisionStatus.Open) << STATUS) |
                    (time << OPENED_AT) |
                    (epoch << OPENED_EPOCH) |
                    DecisionWord.unwrap(before)
            );
    }

    function actionClass(DecisionWord word) internal pure returns (ActionClass) {
        return ActionClass(uint8(DecisionWord.unwrap(word) >> CLASS));
    }

    function openedBy(DecisionWord word) internal pure returns (SeatId) {
        return SeatId.wrap(uint8(DecisionWord.unwrap(word) >> OPENED_BY));
    }

    function status(DecisionWord word) internal pure returns (DecisionStatus) {
        return DecisionStatus(uint8(DecisionWord.unwrap(word) >> STATUS));
    }

    function openedAt(DecisionWord word) internal pure returns (uint256) {
        return uint40(DecisionWord.unwrap(word) >> OPENED_AT);
    }

    function quorumAt(DecisionWord word) internal pure returns (uint256) {
        return uint40(DecisionWord.unwrap(word) >> QUORUM_AT);
    }

    function openedEpoch(DecisionWord word) internal pure returns (uint256) {
        return uint32(DecisionWord.unwrap(word) >> OPENED_EPOCH);
    }

    function latestYesAt(DecisionWord word) internal pure returns (uint256) {
        return uint40(DecisionWord.unwrap(word) >> LATEST_YES_AT);
    }

    function withdrawals(DecisionWord word, uint256 seat) internal pure returns (uint256) {
        return (DecisionWord.unwrap(word) >> (WITHDRAWALS + seat * WITHDRAWAL_BITS)) & MOST_WITHDRAWALS;
    }

    /// @dev The caller has checked that there are less than MOST_WITHDRAWALS.
    function withWithdrawal(DecisionWord word, uint256 seat) internal pure returns (DecisionWord) {
        return DecisionWord.wrap(DecisionWord.unwrap(word) + (1 << (WITHDRAWALS + seat * WITHDRAWAL_BITS)));
    }

    /// @return bitmap of the seats whose ballot says `choice`
    function seats(DecisionWord word, Choice choice) internal pure returns (uint256 bitmap) {
        return uint8(DecisionWord.unwrap(word) >> (uint256(choice) * 8));
    }

    function hasAnswered(DecisionWord word, uint256 seat) internal pure returns (bool) {
        uint256 bits = DecisionWord.unwrap(word) >> seat;
        return (bits | (bits >> 8) | (bits >> 16) | (bits >> 24) | (bits >> 32)) & 1 != 0;
    }

    /// @dev In the place of what the seat has answered before.
    function withBallot(DecisionWord word, uint256 seat, Choice choice) internal pure returns (DecisionWord) {
        return DecisionWord.wrap(DecisionWord.unwrap(word.withoutBallot(seat)) | (1 << (uint256(choice) * 8 + seat)));
    }

    function withoutBallot(DecisionWord word, uint256 seat) internal pure returns (DecisionWord) {
        return DecisionWord.wrap(DecisionWord.unwrap(word) & ~(uint256(0x0101010101) << seat));
    }

    function withQuorumAt(DecisionWord word, uint256 time) internal pure returns (DecisionWord) {
        return _withTime(word, QUORUM_AT, time);
    }

    function withLatestYesAt(DecisionWord word, uint256 time) internal pure returns (DecisionWord) {
        return _withTime(word, LATEST_YES_AT, time);
    }

    function withStatus(DecisionWord word, DecisionStatus to) internal pure returns (DecisionWord) {
        uint256 cleared = DecisionWord.unwrap(word) & ~(uint256(0xff) << STATUS);
        return DecisionWord.wrap(cleared | (uint256(to) << STATUS));
    }

    /// @return count of the bits of a bitmap of at most eight seats: first of pairs, then of fours, then of all
    function countOf(uint256 bitmap) internal pure returns (uint256 count) {
        unchecked {
            count = bitmap - ((bitmap >> 1) & 0x55);
            count = (count & 0x33) + ((count >> 2) & 0x33);
            count = (count + (count >> 4)) & 0x0f;
        }
    }

    function _withTime(DecisionWord word, uint256 shift, uint256 time) private pure returns (DecisionWord) {
        return DecisionWord.wrap((DecisionWord.unwrap(word) & ~(uint256(type(uint40).max) << shift)) | (time << shift));
    }
}
