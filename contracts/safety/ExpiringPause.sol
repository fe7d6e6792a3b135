// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {AccessManaged} from "@openzeppelin/contracts/access/manager/AccessManaged.sol";

import {IExpiringPause} from "./IExpiringPause.sol";

/// @title A pause that ends by itself
/// @notice There is nothing to lift and nobody to lift it. A pause lasts at most 72 hours, and another role can add as much,
/// once. Afterwards the contract rests for as long as it was paused. One more pause can begin within that rest, so that
/// nobody who pauses takes the pause from the others. Inheritors decide what `whenNotPaused` guards.
/// @dev With the authority of AccessManaged, the state that `whenNotPaused` reads shares one slot.
abstract contract ExpiringPause is IExpiringPause, AccessManaged {
    uint40 internal constant MAX_PAUSE_SECONDS = 72 hours;

    // 5 + 5 + 1 bytes
    uint40 private _pausedUntil;
    uint40 private _pausedTotal; // seconds of all pauses, the present one counted to its end
    bool private _extended; // the last pause was
    // in a slot of its own, which only late callers read
    uint40 private _pausedFrom; // of the last pause, and of those before it that had not been rested from
    uint40 private _restedAt; // when the rest after all pauses is over
    uint40 private _ownUntil; // of the last pause, whatever an inheritor made of its end

    modifier whenNotPaused() {
        _requireNotPaused();
        _;
    }

    /// @inheritdoc IExpiringPause
    function pause(uint40 durationSeconds) external restricted {
        if (durationSeconds == 0) revert Pause_Empty();
        if (durationSeconds > MAX_PAUSE_SECONDS) revert Pause_TooLong(durationSeconds, MAX_PAUSE_SECONDS);
        uint40 from = uint40(block.timestamp);
        uint40 until = from + durationSeconds;
        uint40 before = _pausedUntil;
        if (until <= before) revert Pause_NotLonger(before);
        if (before < from) before = from;
        // what is still owed when the present pause ends
        uint40 rest = _restedAt > before ? _restedAt - before : 0;
        if (rest > MAX_PAUSE_SECONDS) revert Pause_TooSoon(_restedAt - MAX_PAUSE_SECONDS);
        uint40 added = until - before;
        if (from >= _restedAt) _pausedFrom = from;
        _restedAt = until + rest + added;
        (_pausedUntil, _ownUntil) = (until, until);
        _pausedTotal += added;
        _extended = false;
        emit Paused(_msgSender(), until);
        _afterPause(until);
    }

    /// @inheritdoc IExpiringPause
    function extendPause(uint40 durationSeconds, bytes32 cause) external restricted {
        if (durationSeconds == 0) revert Pause_Empty();
        if (durationSeconds > MAX_PAUSE_SECONDS) revert Pause_TooLong(durationSeconds, MAX_PAUSE_SECONDS);
        uint40 until = _ownUntil;
        if (block.timestamp >= until || until != _pausedUntil) revert Pause_NotPaused();
        if (_extended) revert Pause_AlreadyExtended(until);
        until += durationSeconds;
        (_pausedUntil, _ownUntil) = (until, until);
        _restedAt += 2 * durationSeconds; // the pause ends later, and its rest is longer
        _pausedTotal += durationSeconds;
        _extended = true;
        emit PauseExtended(_msgSender(), until, cause);
        _afterPause(until);
    }

    /// @inheritdoc IExpiringPause
    function pausedUntil() public view returns (uint40) {
        return _pausedUntil;
    }

    /// @inheritdoc IExpiringPause
    function pausedSeconds() public view returns (uint40) {
        (uint40 until, uint40 total) = (_pausedUntil, _pausedTotal);
        // until > now only during a pause, and then until - now is part of the total
        return block.timestamp < until ? total - (until - uint40(block.timestamp)) : total;
    }

    /// @dev For inheritors for whom time stands still also for another reason: until `until`, not in the past, which a later call can bring forward. Nobody
    /// rests from it. A pause that runs goes on to its own end.
    function _stopUntil(uint40 until) internal {
        uint40 from = uint40(block.timestamp);
        (uint40 before, uint40 ownUntil) = (_pausedUntil, _ownUntil);
        if (before < from) before = from;
        if (until < ownUntil) until = ownUntil;
        // in this order it stays within 40 bits: the total is never above the time
        _pausedTotal = until < before ? _pausedTotal - (before - until) : _pausedTotal + (until - before);
        _pausedUntil = until;
        emit Stopped(until);
    }

    /// @dev For inheritors that keep a copy of the end where they read it more cheaply.
    function _afterPause(uint40 until) internal virtual {}

    function _requireNotPaused() internal view {
        if (block.timestamp < _pausedUntil) revert Pause_Paused(_pausedUntil);
    }
}
