// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

import {IERC4824} from "../../interfaces/IERC4824.sol";
import {PageTerms} from "./IRailBook.sol";

/// @title Timelock of a rail: the address that acts for the rail, and so its DAO (ERC-4824)
/// @notice OpenZeppelin's TimelockController with fixed roles. Only the rail's governor can propose, execute and
/// cancel. Only the timelock itself is an admin, and it has nothing to administer. An operation with a high-impact call
/// needs the NVM's recorded consent to that very operation, except that a rail can replace a silent guardian alone
/// (IGuardianObjection). An operation is scheduled only while the evidence that its
/// first call cites is sound (IEvidenceGuard). It is executed only if its effects are those that its last call declares
/// (IEffectsGuard).
/// @dev INV-RAIL-1, INV-RAIL-2, INV-RAIL-5, INV-RAIL-7. A call is high-impact unless it sends no value and is one of
/// these: the guards' calls; on the governor setVotingDelay, setVotingPeriod, setLateQuorumVoteExtension; on the
/// membership admit, remove; on the book setFee, enablePack, disablePack, endorse, withdrawEndorsement; on the treasury
/// all that counts against its budget, and endSubsidy; on the component registry linkFeed; here setDaoURI; on a round the
/// calls of its reviewer; on a contract of pools accept, end; or a call that the rail's page allows.
interface IRailTimelock is IERC4824 {
    error Rails_RolesAreFixed(bytes32 role, address account);
    error Rails_BatchesOnly();
    error Rails_NeedsConsent(bytes32 operationId);
    error Rails_DelayOutOfRange(uint256 delaySeconds, uint256 least, uint256 most);

    /// @notice Initialises the clone and creates the rail's page in the book. The factory calls this in the transaction
    /// that creates the clone.
    function initialize(address governor, uint256 delaySeconds, PageTerms calldata page) external;

    /// @notice Sets the address of the rail's metadata. Only an operation of this timelock can call.
    function setDaoURI(string calldata uri) external;

    function governor() external view returns (address);

    function isHighImpact(address target, uint256 value, bytes calldata data) external view returns (bool);
}
