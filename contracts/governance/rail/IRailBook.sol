// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

import {ICoverPools} from "../../cover/ICoverPools.sol";
import {ICompetence, FieldId} from "./ICompetence.sol";
import {IComponentStanding} from "./IComponentStanding.sol";

/// @notice The voting weight of a credential in a field by level, in basis points of one vote unit.
struct FieldWeights {
    FieldId field;
    uint16[5] bpsByLevel; // [0] is level 1; each at most 10,000
}

struct Fee {
    bytes32 kind; // keccak256 of its name, such as `premium`
    uint16 bps; // at most 1,000
}

/// @notice The initial contents of a page.
struct PageTerms {
    bytes32 charterHash;
    uint8 leastLevel; // 1…4: packs need at least this conformance level
    uint128 voteUnit; // what 10,000 bps of competence weigh, in votes
    bytes32[] packs;
    Fee[] fees;
    FieldWeights[] weights;
}

/// @title Stores the settings of all rails
/// @notice Each timelock has one page: charter, fees, enabled packs, endorsed pools, weights of competence, and the calls that
/// the rail can decide alone. An address can write only its own page. Only the NVM can record its consents.
/// @dev Before you rely on a page, check that the factory knows its rail. Weights are read at a past time, so a change
/// never affects a vote that has begun. A page has at most 8 fields.
interface IRailBook {
    event PageOpened(address indexed timelock, bytes32 charterHash, uint8 leastLevel, uint128 voteUnit);
    event CharterSet(address indexed timelock, bytes32 charterHash);
    event LeastLevelSet(address indexed timelock, uint8 leastLevel);
    event FeeSet(address indexed timelock, bytes32 indexed kind, uint16 bps);
    event PackEnabled(address indexed timelock, bytes32 indexed componentId, uint8 conformanceLevel);
    event PackDisabled(address indexed timelock, bytes32 indexed componentId);
    /// @dev The whole table. `bpsByLevel` has five entries for each field, level 1 first.
    event WeightsSet(address indexed timelock, FieldId[] fields, uint16[] bpsByLevel);
    event TrackSet(address indexed timelock, address indexed target, bytes4 indexed selector, bool alone);
    /// @param models the enabled components on which its offers rest
    event PoolEndorsed(address indexed timelock, address indexed pools, uint256 indexed poolId, bytes32[] models);
    event EndorsementWithdrawn(address indexed timelock, address indexed pools, uint256 indexed poolId);
    event ConsentGiven(address indexed timelock, bytes32 indexed operationId, bytes32 rationaleHash);
    event ConsentWithdrawn(address indexed timelock, bytes32 indexed operationId, bytes32 rationaleHash);

    error Rails_PageOpen(address timelock);
    error Rails_NoPage(address timelock);
    error Rails_NoCharter();
    error Rails_LevelOutOfRange(uint256 level);
    error Rails_NoVoteUnit();
    error Rails_FeeTooHigh(uint256 bps, uint256 most);
    error Rails_PackNotCertified(bytes32 componentId, uint8 status, uint40 expiresAt);
    error Rails_PackBelowLevel(bytes32 componentId, uint8 conformanceLevel, uint8 leastLevel);
    error Rails_PackNotEnabled(bytes32 componentId);
    error Rails_TooManyFields(uint256 count, uint256 most);
    error Rails_FieldTwice(FieldId field);
    error Rails_WeightTooHigh(uint256 bps, uint256 most);
    error Rails_NeverAlone(address target, bytes4 selector);
    error Rails_FeeNotPaid(uint256 poolId, uint256 shareBps, uint256 feeBps);
    /// @param model 0 if the feed is linked to none
    error Rails_ModelNotEnabled(uint256 poolId, bytes32 model);
    error Rails_NotEndorsed(uint256 poolId);
    error Rails_NotPending(address timelock, bytes32 operationId);
    error Rails_NoConsent(address timelock, bytes32 operationId);

    /// @notice Creates the caller's page, once.
    function open(PageTerms calldata terms) external;

    function setCharter(bytes32 charterHash) external;

    function setLeastLevel(uint8 leastLevel) external;

    /// @notice Sets a fee of the caller's rail.
    /// @param bps at most 1,000; 0 ends the fee
    function setFee(bytes32 kind, uint16 bps) external;

    /// @notice Enables a component that is certified, not expired, and has at least the rail's minimum conformance
    /// level.
    function enablePack(bytes32 componentId) external;

    function disablePack(bytes32 componentId) external;

    /// @notice Endorses a pool. The rail's treasury must hold a share of its premium of at least the fee `premium`, and each feed of
    /// its offers must be linked to a model that the rail has in force. Parts of baskets and fallbacks count too.
    function endorse(ICoverPools pools, uint256 poolId) external;

    function withdrawEndorsement(ICoverPools pools, uint256 poolId) external;

    /// @notice Whether a rail endorses a pool, and still has all its models in force. A later fee changes nothing.
    function isEndorsed(address timelock, ICoverPools pools, uint256 poolId) external view returns (bool);

    /// @notice Replaces the weights for votes that begin later. Fields must be ascending.
    function setWeights(FieldWeights[] calldata weights) external;

    /// @notice Sets whether the rail can decide a call alone. It can only if the timelock allows the call by default,
    /// or if it is set here. This function itself can never be among those calls.
    function setTrack(address target, bytes4 selector, bool alone) external;

    /// @notice Records the NVM's consent to one operation that is pending in a rail's timelock. Restricted.
    function consent(address timelock, bytes32 operationId, bytes32 rationaleHash) external;

    /// @notice Withdraws a consent, as long as the operation is not executed. Restricted.
    function withdrawConsent(address timelock, bytes32 operationId, bytes32 rationaleHash) external;

    function hasConsent(address timelock, bytes32 operationId) external view returns (bool);

    function isAlone(address timelock, address target, bytes4 selector) external view returns (bool);

    function pageOf(
        address timelock
    ) external view returns (bytes32 charterHash, uint8 leastLevel, uint40 openedAt, uint128 voteUnit);

    function feeOf(address timelock, bytes32 kind) external view returns (uint16 bps);

    /// @notice Whether a component is enabled and still meets the requirements for it.
    function isPackInForce(address timelock, bytes32 componentId) external view returns (bool);

    function isPackEnabled(address timelock, bytes32 componentId) external view returns (bool);

    function weightsOf(address timelock) external view returns (FieldWeights[] memory);

    /// @notice Returns the votes that an account's credentials gave it at a past time, by the weights of that time. One
    /// credential counts in each field.
    function competenceAt(address timelock, address account, uint256 timestamp) external view returns (uint256 votes);

    function competence() external view returns (ICompetence);

    function components() external view returns (IComponentStanding);
}
