// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

/// @title Common interface of DAOs (ERC-4824)
interface IERC4824 {
    event DAOURIUpdate(address daoAddress, string daoURI);

    /// @notice Address of the DAO's JSON-LD document, which names members, proposals, activity log, governance document
    /// and contracts.
    function daoURI() external view returns (string memory);
}
