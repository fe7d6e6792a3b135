export { readNamedContracts as namesOf } from '@nexus/governance/legacy/charter/names'
