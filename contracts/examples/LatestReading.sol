// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {ERC7786Recipient} from "@openzeppelin/contracts/crosschain/ERC7786Recipient.sol";

import {FinalEvidence, IEvidenceGateway} from "../evidence/IEvidenceGateway.sol";
import {FeedId} from "../evidence/IEvidenceRegistry.sol";

/// @title An example consumer: it keeps the latest final reading of one feed
contract LatestReading is ERC7786Recipient {
    IEvidenceGateway public immutable gateway;

    /// @notice `to` is 0 until the first message.
    FinalEvidence public latest;

    event ReadingReceived(bytes32 indexed receiveId, int64 value);

    constructor(IEvidenceGateway gateway_, FeedId feedId, uint40 since, uint8 minEql) {
        gateway = gateway_;
        gateway_.subscribe({feedId: feedId, since: since, minEql: minEql, gasLimit: 150_000});
    }

    function _processMessage(address, bytes32 receiveId, bytes calldata, bytes calldata payload) internal override {
        FinalEvidence memory evidence = abi.decode(payload, (FinalEvidence));
        emit ReadingReceived(receiveId, evidence.value);
        // Anyone can deliver, so the result must not depend on the order of messages.
        bool isRevision = evidence.to == latest.to && evidence.sequence > latest.sequence;
        if (evidence.to > latest.to || isRevision) latest = evidence;
    }

    /// @dev The gateway has only one sender: its registry.
    function _isAuthorizedGateway(address caller, bytes calldata) internal view override returns (bool) {
        return caller == address(gateway);
    }
}
