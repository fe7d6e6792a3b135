export { readSeasonPool } from '@nexus/cover/legacy/pool/settings'
