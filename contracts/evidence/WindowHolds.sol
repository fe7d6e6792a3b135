// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

/// @notice Disputes that overlap in time, about packs of one window and one committee.
struct WindowHold {
    // 5 + 5 + 4 bytes
    uint40 heldFrom; // that of the hold before, if its packs were still open when this one began
    uint40 heldUntil; // the latest timeout, or the time of the ruling that left no dispute undecided
    uint32 undecided;
}

/// @title The holds on one window, oldest first
/// @dev INV-EV-22. `heldFrom` never falls along the list, so a binary search serves however many disputes there are.
/// INV-EV-4: only a hold that still runs can change, and never to end in the past.
library WindowHolds {
    /// @notice Adds a dispute to the hold that runs, or begins one.
    function addDispute(
        WindowHold[] storage holds,
        uint40 timeoutAt,
        uint40 challengeSeconds
    ) internal returns (uint32) {
        uint32 count = uint32(holds.length);
        uint40 heldFrom = uint40(block.timestamp);
        if (count != 0) {
            WindowHold storage last = holds[count - 1];
            if (block.timestamp < last.heldUntil) {
                if (last.heldUntil < timeoutAt) last.heldUntil = timeoutAt;
                ++last.undecided;
                return count - 1;
            }
            if (block.timestamp < last.heldUntil + challengeSeconds) heldFrom = last.heldFrom;
        }
        holds.push(WindowHold({heldFrom: heldFrom, heldUntil: timeoutAt, undecided: 1}));
        return count;
    }

    /// @notice Takes a dispute out of its hold. The last one ends the hold.
    function removeDispute(WindowHold[] storage holds, uint32 index) internal {
        WindowHold storage hold = holds[index];
        if (--hold.undecided == 0 && block.timestamp < hold.heldUntil) hold.heldUntil = uint40(block.timestamp);
    }

    /// @notice Returns when a pack is final that would be final at `finalAt` without these holds.
    function postpone(
        WindowHold[] storage holds,
        uint40 finalAt,
        uint40 challengeSeconds
    ) internal view returns (uint40) {
        (uint256 low, uint256 high) = (0, holds.length);
        while (low < high) {
            uint256 middle = (low + high) / 2;
            if (holds[middle].heldFrom < finalAt) low = middle + 1;
            else high = middle;
        }
        if (low == 0) return finalAt;
        uint40 openUntil = holds[low - 1].heldUntil + challengeSeconds;
        return finalAt < openUntil ? openUntil : finalAt;
    }
}
