// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

/// @notice How hard a decision is to pass; 0 is the highest class. A decision with several parts has the highest class
/// of them. Whatever is not listed is 0. A `Ruling` voids false evidence: nobody can veto it. Together with anything
/// else, it counts as a ratification.
enum ActionClass {
    Constitutional,
    Ratification,
    Ordinary,
    Emergency,
    Ruling
}

/// @notice How the calldata of a target is read.
/// @dev `Plain`: by its selector only. The next three kinds contain other calls, which are read too. `Protected`:
/// always constitutional, and cannot be changed.
enum TargetKind {
    Plain,
    MultiSend,
    Timelock,
    AccessManager,
    Protected
}

/// @notice A call that the Safe makes. Delegatecalls are not possible.
struct Call {
    address to;
    uint256 value;
    bytes data;
}

/// @title Derives the class of an action from what it would do
/// @notice Looks up the target and selector of each call in a table. Also reads calls inside calls: MultiSend batches,
/// and schedules and executions of OpenZeppelin's TimelockController and AccessManager. The highest class of any part
/// counts. Whatever is not listed, not readable or shorter than a selector is constitutional. Only the Safe can change
/// the table, by a constitutional decision.
///
/// Whatever the table says, these are constitutional: calls to the Safe, this table or a protected target;
/// `setAuthority` on any target; and on an AccessManager `setTargetClosed`, `setTargetFunctionRole`,
/// `setTargetAdminDelay`, `setRoleAdmin`, `setRoleGuardian`, `setGrantDelay`, `updateAuthority`, and granting or
/// revoking its ADMIN role. The emergency class is only for `pause(uint40)` on a target listed for it, called directly
/// and without value. Inside another call, a pause is at least a ratification. Sending value counts as a plain transfer
/// to the target, which is a ratification unless it is listed as ordinary.
/// @dev Reads calldata as the target's ABI decoder does. What the decoder would refuse is constitutional.
interface IActionClasses {
    event TargetSet(address indexed target, TargetKind kind);
    event ClassSet(address indexed target, bytes4 indexed selector, ActionClass actionClass);
    event TransferClassSet(address indexed target, ActionClass actionClass);

    error Actions_NotSafe(address caller);
    error Actions_Protected(address target);
    /// @notice Only pauses can be in the emergency class.
    error Actions_NotPause(address target, bytes4 selector);
    error Actions_DelegateCall(address target);
    error Actions_TooDeep(uint256 most);
    error Actions_TooManyCalls(uint256 most);

    function safe() external view returns (address);

    /// @notice Returns the class of a decision: the highest class of its calls. Reverts for a delegatecall inside a
    /// batch, and beyond MOST_DEPTH and MOST_CALLS.
    function classOf(Call[] calldata calls) external view returns (ActionClass);

    /// @notice Returns the class of a transaction that the owners signed themselves. Refuses a delegatecall, except to
    /// a listed MultiSend, whose calls are read.
    function classOfTransaction(
        address to,
        uint256 value,
        bytes calldata data,
        bool delegateCall
    ) external view returns (ActionClass);

    function kindOf(address target) external view returns (TargetKind);

    /// @notice Returns the table's entry. The rules above can override it.
    function entryOf(address target, bytes4 selector) external view returns (ActionClass);

    /// @notice Returns the table's entry. Anything above ordinary means a ratification.
    function transferEntryOf(address target) external view returns (ActionClass);

    /// @notice Sets how a target is read. Only the Safe can call this and the functions that follow. A protected target
    /// stays protected.
    function setTarget(address target, TargetKind kind) external;

    function setClasses(address target, bytes4[] calldata selectors, ActionClass actionClass) external;

    /// @notice Sets the class of sending the native currency to a target, with or without a call: ordinary, or anything
    /// higher for a ratification.
    function setTransferClass(address target, ActionClass actionClass) external;

    /// @notice How many levels of calls inside calls are read, and how many calls in all.
    function MOST_DEPTH() external view returns (uint256);
    function MOST_CALLS() external view returns (uint256);
}
