// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";

/// @notice projectId 16 bits at 16 | credits 16 at 0
type Choice is uint32;

struct CreditOffer {
    // 12 + 2 + 4 + 4 + 1 = 23 bytes
    uint96 creditAssets; // what one credit is worth
    uint16 creditsEach;
    uint32 residents; // when it was made: voting starts once the credits of so many are funded
    uint32 ballots; // neither empty nor taken out
    bool hasStarted;
}

/// @title The city's money behind the credits of one round
/// @notice Fund it by a plain transfer. It pays for residents' ballots in that round, and returns the rest to the treasury.
/// Money has no other way out.
interface IRoundCredits {
    event CreditsReturned(IERC20 indexed token, uint256 assets);

    error Credits_NotRegister(address caller);
    error Credits_EmptyOffer();
    error Credits_VotingStarted();
    error Credits_VotingClosed();
    error Credits_VotingNotOver();
    error Credits_NotFunded(uint256 assets, uint256 neededAssets);
    error Credits_TooManyChoices(uint256 count, uint256 max);
    /// @notice A choice has no credits, is out of order, or names a project that is not in the round.
    error Credits_BadChoice(uint256 index);
    error Credits_Overspent(uint256 credits, uint256 creditsEach);
    error Credits_NothingToReturn();

    /// @notice See `IResidentRegister.offerCredits`. Only the register can call.
    function setOffer(uint16 creditsEach, uint96 creditAssets, uint32 residents) external;

    /// @notice See `IResidentRegister.vote`. Only the register can call.
    function cast(uint32 id, address voter, Choice[] calldata choices) external;

    /// @notice See `IResidentRegister.recount`. Only the register can call.
    function recount(uint32 id, address voter, bool hasLeft) external;

    /// @notice Sends its whole balance of any token to the treasury, once voting is over. Anyone can call.
    function returnUnused(IERC20 token) external returns (uint256 assets);

    function offer() external view returns (CreditOffer memory);

    /// @return choices the resident's last ballot
    /// @return isCounted false if it is empty, or was taken out
    function ballotOf(uint32 id) external view returns (Choice[] memory choices, bool isCounted);

    /// @notice True only while it hands a ballot to the round.
    function isCasting() external view returns (bool);
}
