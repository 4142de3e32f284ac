package shop.annotation;

class SecondSharingTest extends SharedContext {}
