export * from '@nexus/cover/legacy/pool/read'
