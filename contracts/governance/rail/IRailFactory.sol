// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

import {IRailBook, PageTerms} from "./IRailBook.sol";
import {Budget} from "./IRailBudget.sol";
import {VotingTerms} from "./IRailGovernor.sol";

/// @notice Number of a rail, counted from 1 in the order of opening.
type RailId is uint256;

struct RailTerms {
    string name; // 1…31 bytes
    string metadataURI; // ERC-4824 document
    address votes; // ERC-5805 token with a timestamp clock; the zero address: one member, one vote
    uint40 timelockDelay; // seconds, 1 day…30 days
    bytes32 reasonHash; // why these founders
    address[] founders; // at least one
    VotingTerms voting;
    PageTerms page;
}

/// @title Opens rails
/// @notice A rail has five addresses: governor, timelock, membership, treasury, and a vote token, which can be the
/// membership. The first four are minimal clones. No part of a rail can be upgraded, and the factory has no power over
/// it.
/// @dev Restricted: only a ratified decision of the six institutions opens a rail. One transaction creates and
/// initialises all clones. A factory can succeed another on the same book. It then goes on from that one's numbers, and
/// its views answer for the rails of both. The transaction that gives it its role must close the previous factory, or
/// two rails could get one number.
interface IRailFactory {
    event RailOpened(
        RailId indexed railId,
        address indexed governor,
        address indexed timelock,
        address membership,
        address treasury,
        address votes,
        bytes32 charterHash,
        bytes32[] packs,
        string name,
        string metadataURI
    );

    error Rails_NameOutOfRange(uint256 bytesLength);
    error Rails_NoFounders();
    error Rails_WrongClock(address votes);
    error Rails_Unknown(RailId railId);
    error Rails_OtherBook(IRailBook book, IRailBook previousBook);

    /// @notice Opens a rail that can spend nothing without the NVM's consent.
    function openRail(RailTerms calldata terms) external returns (RailId railId, address governor);

    /// @notice Opens a rail whose members can spend up to `budget` by their votes alone.
    function openRailWithBudget(
        RailTerms calldata terms,
        Budget calldata budget
    ) external returns (RailId railId, address governor);

    /// @dev Reverts with Rails_Unknown.
    function railOf(
        RailId railId
    ) external view returns (address governor, address timelock, address membership, address treasury, address votes);

    function governorOf(RailId railId) external view returns (address);

    /// @notice Whether a governor belongs to a rail that was opened here, or by a previous factory.
    function isGovernor(address governor) external view returns (bool);

    /// @notice Returns the number of the last rail, which counts those of previous factories.
    function railCount() external view returns (uint256);

    /// @notice Returns the factory that this one succeeds, or the zero address.
    function previous() external view returns (IRailFactory);

    function book() external view returns (IRailBook);

    function implementations()
        external
        view
        returns (address governor, address timelock, address membership, address treasury);
}
