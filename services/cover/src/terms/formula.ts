export * from '@nexus/kit/formula'
