// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

import {ActionClass} from "./IActionClasses.sol";

/// @notice Identifies the content of a Safe transaction that owners sign directly, without its nonce.
type AnnouncementId is bytes32;

/// @title Prevents the Safe from acting without a decision of the NVM
/// @notice Guards the Safe's own transactions and its modules (Safe 1.5: ITransactionGuard 0xe6d7a83a, IModuleGuard
/// 0x58401ed8).
///
/// Break-glass: owners can still sign a transaction themselves. It needs BREAK_GLASS_SIGNATURES valid signatures,
/// whatever the Safe's threshold, and one more for each seat that took over from a lost one in the last year. If its
/// call fails, the whole transaction reverts. If its class is constitutional or a ratification, exactly this content (target,
/// value, calldata, operation) must have been announced at least ANNOUNCE_SECONDS before: so owners who were deceived
/// have time to use up the nonce that they signed. An announcement can be used once, within ANNOUNCE_LIFE_SECONDS after
/// that. It does not fix the nonce, so other transactions can come first. The guard refuses
/// the Safe's refunds (gasPrice > 0), because they are payments that no class covers.
///
/// Modules: only the validation module can act, and only with calls.
///
/// If a guard breaks: a decision of the module replaces a transaction guard that reverts, and the owners' own
/// transaction replaces a module guard that reverts. No decision can break both, because the module refuses to leave
/// behind a Safe on which it cannot act.
interface INexusGuard {
    /// @notice Contains everything that an observer needs to see what is planned.
    event Announced(
        AnnouncementId indexed id,
        address indexed by,
        address to,
        uint256 value,
        bytes data,
        uint8 operation,
        uint40 usableFrom,
        uint40 usableUntil
    );
    event AnnouncementUsed(AnnouncementId indexed id, bytes32 indexed safeTxHash);
    /// @notice Owners acted without the module.
    event BreakGlass(bytes32 indexed safeTxHash, ActionClass indexed actionClass);

    error Guard_NotSafe(address caller);
    error Guard_NotOwner(address account);
    error Guard_NotTheModule(address module);
    error Guard_DelegateCall(address target);
    error Guard_Refund(uint256 gasPrice);
    /// @notice The call of the transaction failed. The signatures and the announcement can be used again.
    error Guard_CallFailed(bytes32 safeTxHash);
    error Guard_AlreadyAnnounced(AnnouncementId id, uint256 usableFrom);
    error Guard_NotAnnounced(AnnouncementId id);
    error Guard_TooEarly(AnnouncementId id, uint256 usableFrom);
    /// @notice The transaction would leave the owners of the Safe different from the owners of seats.
    error Guard_SeatsDiffer();

    function safe() external view returns (address);

    function module() external view returns (address);

    function classes() external view returns (address);

    /// @notice Announces a transaction. Any owner of the Safe can call. An open announcement cannot be made again, so
    /// nobody can shift its time.
    /// @param operation 0 call, 1 delegatecall (to a listed MultiSend)
    function announce(
        address to,
        uint256 value,
        bytes calldata data,
        uint8 operation
    ) external returns (AnnouncementId);

    /// @notice Like `announce`, with an owner's signature over `announcementDigest`, so that anyone can submit it.
    function announceFor(
        address owner,
        address to,
        uint256 value,
        bytes calldata data,
        uint8 operation,
        bytes calldata signature
    ) external returns (AnnouncementId);

    function announcementIdOf(
        address to,
        uint256 value,
        bytes calldata data,
        uint8 operation
    ) external view returns (AnnouncementId);

    /// @notice Returns the EIP-712 digest of `Announcement(bytes32 id)` under ("Nexus Guard", "1", chainid, this).
    function announcementDigest(AnnouncementId id) external view returns (bytes32);

    /// @notice Returns the period in which an announcement can be used. Both values are 0 if there is none, or if it
    /// was used.
    function announcementOf(AnnouncementId id) external view returns (uint40 usableFrom, uint40 usableUntil);

    function BREAK_GLASS_SIGNATURES() external view returns (uint256);
    function ANNOUNCE_SECONDS() external view returns (uint40);
    function ANNOUNCE_LIFE_SECONDS() external view returns (uint40);
}
