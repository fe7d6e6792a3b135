// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";

import {ICommonsInflow} from "../funding/commons/ICommonsInflow.sol";
import {AccountId} from "./Accounts.sol";
import {CaseId} from "./IGrievanceRail.sol";

/// @title Holds all money of grievances: bonds, penalties and amounts to withdraw
/// @notice One token, double-entry accounts. Rulings only change entries. Tokens leave through `withdraw` and
/// `forward`, each of which pays a single recipient. So a token that refuses somebody blocks no case.
/// @dev Assumes an ERC-20 that transfers exact amounts, and refuses one that keeps a part. Only the contracts that
/// manage cases, arbiters and respondents can call `collect` and `move`.
interface IGrievanceLedger {
    event Collected(AccountId indexed account, address indexed payer, uint256 assets);
    event Moved(AccountId indexed from, AccountId indexed to, uint256 assets);
    event Withdrawn(address indexed owner, uint256 assets);
    event Forwarded(CaseId indexed caseId, uint256 assets);

    error Ledger_Short(uint256 received, uint256 assets);
    error Ledger_Nothing(AccountId account);

    /// @notice Takes tokens from a payer, who must have approved them. Restricted.
    function collect(AccountId account, address payer, uint256 assets) external;

    /// @notice Moves `most`, or the whole balance of the account if that is less. Restricted.
    function move(AccountId from, AccountId to, uint256 most) external returns (uint256 moved);

    /// @notice Pays into the reserve for arbiters' pay.
    function giveToReserve(uint256 assets) external;

    /// @notice Sends an account everything it can withdraw. Anyone can call.
    function withdraw(address owner) external returns (uint256 assets);

    /// @notice Sends the commons what a case took in and did not spend. Anyone can call.
    function forward(CaseId caseId) external returns (uint256 assets);

    function balanceOf(AccountId account) external view returns (uint256);

    /// @notice Returns the sum of all accounts.
    function heldAssets() external view returns (uint256);

    function accountOf(address owner) external pure returns (AccountId);

    function reserve() external pure returns (AccountId);

    function asset() external view returns (IERC20);

    function commons() external view returns (ICommonsInflow);
}
