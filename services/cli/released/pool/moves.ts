export * from '@nexus/cover/legacy/pool/calls'
